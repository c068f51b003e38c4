using System.CommandLine;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Harness.Commands;

/// <summary>Shared error handling and exit codes of all commands.</summary>
internal static class CommandAction
{
    /// <summary>The command succeeded.</summary>
    public const int Done = 0;

    /// <summary>The command failed and printed an error.</summary>
    public const int Failed = 1;

    /// <summary>The command line itself is wrong.</summary>
    public const int BadUsage = 2;

    /// <summary>The command ran, but some operations failed or the verdict is unknown.</summary>
    public const int NotClean = 3;

    /// <summary>Ctrl+C, as shells report it.</summary>
    public const int Cancelled = 130;

    /// <summary>Runs the action; an error that a person can act on is printed without a stack trace.</summary>
    public static Command WithAction(this Command command, Func<ParseResult, CancellationToken, Task<int>> action)
    {
        command.SetAction(async (parsed, cancellation) =>
        {
            // On a signal, System.CommandLine waits only for a task that the action has already returned. Yield first, or a signal during
            // the synchronous part would leave child processes behind.
            await Task.Yield();
            var errors = parsed.InvocationConfiguration.Error;
            try
            {
                return await action(parsed, cancellation);
            }
            catch (ClusterException e)
            {
                await errors.WriteLineAsync($"error: {Installation.Current.Hint(e.Message)}");
                return Failed;
            }
            catch (OperationCanceledException) when (cancellation.IsCancellationRequested)
            {
                await errors.WriteLineAsync("cancelled");
                return Cancelled;
            }
            catch (OperationCanceledException e)
            {
                // System.CommandLine prints every other unhandled exception, but not this one.
                await errors.WriteLineAsync($"error: An operation timed out. {e.Message}");
                return Failed;
            }
        });
        return command;
    }
}
