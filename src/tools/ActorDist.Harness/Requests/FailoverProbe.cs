using ActorDist.Harness.Clients;

namespace ActorDist.Harness.Requests;

/// <summary>Detects the end of a failover by querying requests from before the kill until all their shards answer.</summary>
internal static class FailoverProbe
{
    // Enough random request IDs to cover every shard. With 50 shards, the probability of missing one is below one in ten million.
    private const int MaxProbes = 1000;
    private const int AtOnce = 256;

    /// <summary>
    /// The timeout of one query. It is short, because a query routed to the dead node is lost and would inflate the measured failover time.
    /// </summary>
    private static readonly TimeSpan UsualAttempt = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    /// <summary>Polls until every request's owner has answered. Returns false on timeout.</summary>
    public static Task<bool> WaitAsync(
        IEnumerable<string> requestIds, IReadOnlyList<NodeClient> survivors, TimeSpan timeout, CancellationToken cancellation) =>
        WaitAsync(requestIds, survivors, timeout, UsualAttempt, cancellation);

    /// <summary>
    /// Polls until every request's owner has answered, with a custom timeout per attempt. Returns false on the overall timeout.
    /// </summary>
    public static async Task<bool> WaitAsync(
        IEnumerable<string> requestIds,
        IReadOnlyList<NodeClient> survivors,
        TimeSpan timeout,
        TimeSpan attempt,
        CancellationToken cancellation)
    {
        using var bound = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        bound.CancelAfter(timeout);
        try
        {
            await Parallel.ForEachAsync(
                requestIds.Take(MaxProbes).Index(),
                new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = bound.Token },
                async (probe, token) =>
                {
                    var (turn, requestId) = probe;
                    while (!await survivors[turn++ % survivors.Count].OwnerAnswersAsync(requestId, attempt, token))
                    {
                        await Task.Delay(Pause, token);
                    }
                });
            return true;
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            return false;
        }
    }
}
