namespace ActorDist.Course.Maelstrom.Nodes;

/// <summary>Delays for which cancellation is an ordinary outcome.</summary>
internal static class Waiting
{
    /// <summary>Waits for the delay. False if the wait was cancelled.</summary>
    public static async Task<bool> WaitAsync(this TimeProvider time, TimeSpan delay, CancellationToken cancellation)
    {
        await Task.Delay(delay, time, cancellation)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        return !cancellation.IsCancellationRequested;
    }
}
