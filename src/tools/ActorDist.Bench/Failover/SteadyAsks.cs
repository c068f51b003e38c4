using ActorDist.Harness.Processes;

namespace ActorDist.Bench.Failover;

/// <summary>Background load: queries request owners round-robin at a steady rate and ignores the replies.</summary>
internal static class SteadyAsks
{
    private static readonly TimeSpan AskTimeout = TimeSpan.FromSeconds(1);

    public static async Task RunAsync(
        IReadOnlyList<NodeProcess> nodes, IReadOnlyList<string> requestIds, int perSecond, CancellationToken stop)
    {
        if (perSecond == 0)
            return;
        using var pace = new PeriodicTimer(TimeSpan.FromSeconds(1.0 / perSecond));
        List<Task> underWay = [];
        try
        {
            for (var i = 0; await pace.WaitForNextTickAsync(stop); i++)
            {
                underWay.RemoveAll(ask => ask.IsCompleted);
                underWay.Add(nodes[i % nodes.Count].Client.OwnerAnswersAsync(requestIds[i % requestIds.Count], AskTimeout, stop));
            }
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // Normal stop. Requests in flight are cancelled too.
        }

        await Task.WhenAll(underWay).ContinueWith(_ => { }, CancellationToken.None, TaskContinuationOptions.None, TaskScheduler.Default);
    }
}
