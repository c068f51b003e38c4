namespace ActorDist.Cluster.Remoting;

/// <summary>Opens a TCP connection within about a second of the peer becoming reachable.</summary>
/// <remarks>
/// TCP repeats a lost SYN after 1, 3, 7 and 15 s. Akka does not read a peer's messages while it connects to that peer, so the later gaps
/// look like a broken link. A shorter timeout is no remedy: after a failed attempt, Akka forgets its undelivered system messages.
/// </remarks>
internal static class HedgedConnect
{
    /// <summary>Not a whole number of seconds, or several attempts would repeat their SYNs together and all connect.</summary>
    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(1.7);

    /// <summary>Adds an attempt at each interval, until any attempt connects or the original one fails.</summary>
    /// <param name="connect">Starts one attempt, which must have its own timeout.</param>
    /// <param name="close">Closes a surplus connection.</param>
    /// <param name="interval">The time between two attempts.</param>
    public static async Task<T> OpenAsync<T>(Func<Task<T>> connect, Action<T> close, TimeSpan interval)
    {
        var outcome = new TaskCompletionSource<T>(TaskCreationOptions.RunContinuationsAsynchronously);
        for (var isOriginal = true; !outcome.Task.IsCompleted; isOriginal = false)
        {
            _ = AttemptAsync(isOriginal);
            await Task.WhenAny(outcome.Task, Task.Delay(interval));
        }

        return await outcome.Task;

        async Task AttemptAsync(bool isOriginal)
        {
            try
            {
                var connection = await connect();
                if (!outcome.TrySetResult(connection))
                    close(connection);
            }
            catch (Exception e)
            {
                // The original attempt may outlast a brief error, such as a failed name lookup. It reports a lasting one itself.
                if (isOriginal)
                    outcome.TrySetException(e);
            }
        }
    }
}
