using ActorDist.Management.Commands;
using ActorDist.Pbm.CommandLine;

namespace ActorDist.Pbm;

/// <summary>Runs the lines of a file or of standard input, and stops at the first that fails.</summary>
internal static class Script
{
    /// <returns>The <see cref="ExitCode"/> of the line that failed, or ok.</returns>
    /// <exception cref="UsageException">The file cannot be read.</exception>
    public static async Task<int> RunAsync(Session session, string file, CancellationToken cancel)
    {
        var name = file is TextInput.Standard ? "standard input" : file;
        using var lines = TextInput.Open(file);
        for (var number = 1; await TextInput.ReadLineAsync(lines, file, cancel) is { } line; number++)
        {
            if (line.AsSpan().Trim() is [] or ['#', ..])
                continue;
            int code;
            try
            {
                var invocation = Invocation.ParseLine(line);
                if (invocation.Words is ["exit"] or ["quit"])
                    return ExitCode.Ok;
                code = await session.RunAsync(invocation, cancel);
            }
            catch (UsageException wrong)
            {
                session.Errors.WriteLine($"error: {wrong.Message}");
                code = ExitCode.Usage;
            }

            if (code == ExitCode.Ok)
                continue;
            session.Errors.WriteLine($"stopped at line {number} of {name}: {TerminalText.Escape(line.Trim())}");
            return code;
        }

        return ExitCode.Ok;
    }
}
