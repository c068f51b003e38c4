using ActorDist.Pbm.CommandLine;
using ActorDist.Pbm.Output;
using ActorDist.Pbm.Protocol;

namespace ActorDist.Pbm;

/// <summary>
/// <c>--watch</c>: repeats a command until Ctrl+C. A terminal is redrawn each time. A pipe or file gets the output only when it changes.
/// </summary>
internal static class Watching
{
    /// <returns>Ok after cancellation, or the usage <see cref="ExitCode"/> for an invalid line.</returns>
    /// <exception cref="CannotConnectException">The connection was lost.</exception>
    public static async Task<int> RunAsync(
        Session session, PbmConnection connection, Invocation line, TimeSpan interval, bool isDrawn, CancellationToken cancel)
    {
        if (connection.Palettes.FirstOrDefault(palette => string.Equals(palette.Name, line.Words[0], StringComparison.Ordinal))?.Find(line.Words.Skip(1)) is
            { Streaming: true } command)
        {
            throw new UsageException($"'{line.Words[0]} {command.Name}' already streams its output; leave --watch out");
        }

        using var ending = CancellationTokenSource.CreateLinkedTokenSource(cancel, OutputReader.Gone);
        var last = "";
        try
        {
            while (true)
            {
                using var answer = new StringWriter { NewLine = "\n" };
                using var notes = new StringWriter();
                int code;
                try
                {
                    connection.DetectsSilence = true;
                    code = await session.Into(answer, isDrawn ? answer : notes).RunAsync(connection, line with { Watch = null }, ending.Token);
                }
                catch (CannotConnectException lost) when (!NodeCommands.DescribesNode(line.Words) && !NodeCommands.ActsOnNode(line.Words))
                {
                    connection = await session.FailOverAsync(connection, lost.Message, line, ending.Token);
                    await Task.Delay(interval, ending.Token);
                    continue;
                }

                ending.Token.ThrowIfCancellationRequested();
                var text = answer.ToString();
                if (code == ExitCode.Usage)
                {
                    session.Errors.Write(text);
                    return code;
                }

                if (isDrawn)
                {
                    session.Output.Write($"\e[H\e[J{Title(line, interval)} | {connection.Hello.Node}\n\n{text}");
                }
                else if (!string.Equals(text, last, StringComparison.Ordinal))
                {
                    session.Output.Write(text);
                    session.Errors.Write(notes);
                }

                last = text;
                await Task.Delay(interval, ending.Token);
            }
        }
        catch (OperationCanceledException) when (ending.IsCancellationRequested)
        {
            return ExitCode.Ok;
        }
    }

    private static string Title(Invocation line, TimeSpan interval) =>
        $"{DateTime.UtcNow:HH:mm:ss}Z | {string.Join(' ', line.Words.Select(Words.Quote))} | every {interval.TotalSeconds:0.###} s; Ctrl+C ends";
}
