namespace ActorDist.Cluster.Remoting;

/// <summary>Opens a TCP connection within about a second of the peer becoming reachable.</summary>
/// <remarks>
/// TCP repeats a lost SYN with exponential backoff. Akka does not read a peer's messages while it connects to that peer, so long gaps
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
    /// <param name="stop">Ends the adding of attempts. After a shutdown of Akka's transport, the original one may never end.</param>
    public static async Task<T> OpenAsync<T>(Func<Task<T>> connect, Action<T> close, TimeSpan interval, CancellationToken stop)
    {
        var outcome = new TaskCompletionSource<T>(TaskCreationOptions.RunContinuationsAsynchronously);
        for (var isOriginal = true; isOriginal || !(outcome.Task.IsCompleted || stop.IsCancellationRequested); isOriginal = false)
        {
            _ = AttemptAsync(isOriginal);
            await Task.WhenAny(outcome.Task, Task.Delay(interval, stop));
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
