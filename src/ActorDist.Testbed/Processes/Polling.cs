using System.Diagnostics;

namespace ActorDist.Testbed.Processes;

/// <summary>Polls conditions with a timeout.</summary>
internal static class Polling
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(25);

    /// <summary>Polls until the condition holds. Returns false on timeout.</summary>
    public static Task<bool> UntilAsync(Func<bool> condition, TimeSpan timeout, CancellationToken cancellation) =>
        UntilAsync(_ => Task.FromResult(condition()), timeout, Interval, cancellation);

    /// <summary>Polls at the given interval until the condition holds. Returns false on timeout.</summary>
    public static async Task<bool> UntilAsync(
        Func<CancellationToken, Task<bool>> condition, TimeSpan timeout, TimeSpan interval, CancellationToken cancellation)
    {
        var clock = Stopwatch.StartNew();
        while (!await condition(cancellation))
        {
            if (clock.Elapsed >= timeout)
            {
                return false;
            }

            await Task.Delay(interval, cancellation);
        }

        return true;
    }

    /// <summary>Repeats a check that returns a problem or null. Returns the problem that remains at the timeout, or null.</summary>
    public static async Task<string?> UntilNoProblemAsync(Func<Task<string?>> check, TimeSpan timeout, TimeSpan interval, CancellationToken cancellation)
    {
        string? problem = null;
        await UntilAsync(async _ => (problem = await check()) is null, timeout, interval, cancellation);
        return problem;
    }
}
