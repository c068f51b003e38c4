using ActorDist.Pbm.CommandLine;
using ActorDist.Pbm.Output;
using ActorDist.Pbm.Protocol;

namespace ActorDist.Pbm;

/// <summary>Runs one command line on one connection and prints what comes back.</summary>
internal static class CommandRunner
{
    private static readonly TimeSpan DefaultTimeout = TimeSpan.FromSeconds(30);

    /// <summary>
    /// Runs the command until it ends, times out or is cancelled. A streaming command also stops if the output pipe closes.
    /// </summary>
    /// <returns>An <see cref="ExitCode"/>.</returns>
    /// <exception cref="CannotConnectException">The connection was lost.</exception>
    public static async Task<int> RunAsync(
        PbmConnection connection, Invocation invocation, AnswerWriter writer, CancellationToken cancel, Session? failover = null)
    {
        var definition = connection.Palettes
            .FirstOrDefault(p => string.Equals(p.Name, invocation.Words[0], StringComparison.Ordinal))
            ?.Find(invocation.Words.Skip(1));

        // Ctrl+C is the normal end of a stream, but an interrupted backup, check or restore has not succeeded.
        var streaming = definition is { Streaming: true } && invocation.Words[0] is not "backup";
        var load = LoadRun.Of(invocation.Words, definition);
        var keyed = KeyedCommand.Of(invocation.Words, definition, connection.KeyEpoch);
        var transfer = BackupTransfer.Of(connection, invocation.Words, definition);
        var isLong = definition is { Streaming: true } || transfer is not null;
        var limit = invocation.Timeout ?? (isLong ? Timeout.InfiniteTimeSpan : DefaultTimeout);
        var unread = streaming ? OutputReader.Gone : CancellationToken.None;
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(cancel, unread);
        ending.CancelAfter(limit);
        try
        {
            var code = ExitCode.Ok;
            var responses = transfer is not null ? transfer.RunAsync(ending.Token)
                : failover is not null && StreamPosition.CanResume(invocation.Words)
                    ? failover.FollowAsync(connection, invocation, ending.Token)
                : connection.RunAsync(load?.Command ?? invocation.Words, ending.Token, invocation.Tables == true, keyed?.GeneratedKey);
            await foreach (var response in responses)
            {
                writer.Write(response);
                load?.Progress = response.Progress ?? load.Progress;
                if (response.Error == true)
                    code = Conclude(response, keyed, connection, invocation, writer);
            }

            return code;
        }
        catch (Exception e) when (transfer is not null && e is IOException or UnauthorizedAccessException)
        {
            writer.Error(e.Message);
            return ExitCode.CommandError;
        }
        catch (CannotConnectException lost) when (Advice(hasNodeFailed: true) is { } advice)
        {
            throw new CannotConnectException($"{lost.Message}\n{advice}");
        }
        catch (OperationCanceledException) when (unread.IsCancellationRequested)
        {
            return ExitCode.Ok;
        }
        catch (OperationCanceledException) when (cancel.IsCancellationRequested)
        {
            if (!streaming)
                writer.Error("cancelled; the node may or may not have run the command");
            writer.Remark(Advice(hasNodeFailed: false));
            return streaming ? ExitCode.Ok : ExitCode.Of("unknown", invocation.Outcomes);
        }
        catch (OperationCanceledException)
        {
            writer.Error($"no final answer within {limit.TotalSeconds:0.###} s; the node may or may not have run the command");
            writer.Remark(Advice(hasNodeFailed: false));
            return ExitCode.TimedOut;
        }

        string? Advice(bool hasNodeFailed) => load?.Advice(connection, hasNodeFailed) ?? keyed?.Advice(connection, hasNodeFailed);
    }

    /// <summary>Offers the safe retry after an unknown outcome, and returns the error's exit code.</summary>
    private static int Conclude(
        PbmFrames.Incoming error, KeyedCommand? keyed, PbmConnection connection, Invocation invocation, AnswerWriter writer)
    {
        if (error.Usage == true)
            return ExitCode.Usage;
        if (keyed is null || !keyed.IsLeftUnknownBy(error))
            return ExitCode.Of(error.Fault, invocation.Outcomes);

        writer.Remark(keyed.Advice(connection, hasNodeFailed: false));
        return ExitCode.Of("unknown", invocation.Outcomes);
    }
}
