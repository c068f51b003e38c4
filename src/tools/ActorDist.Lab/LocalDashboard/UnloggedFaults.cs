using ActorDist.Management.Timelines;

namespace ActorDist.Lab.LocalDashboard;

/// <summary>Finds the processes that ended without a logged command: by <c>kill -9</c>, or by shutting down.</summary>
internal static class UnloggedFaults
{
    /// <summary>How long a logged fault may take to appear in a frame.</summary>
    private static readonly TimeSpan Delay = TimeSpan.FromSeconds(5);

    public static IEnumerable<TimelineStep> Between(ClusterFrame before, ClusterFrame after, IReadOnlyList<FaultRecord> log)
    {
        var at = DateTimeOffset.FromUnixTimeMilliseconds(after.At);
        foreach (var (node, state) in after.States)
        {
            var earlier = before.States.GetValueOrDefault(node);
            var action = log.LastOrDefault(fault => fault.At > at - Delay && fault.Nodes.Contains(node, StringComparer.Ordinal))?.Action;
            var text = earlier is "down" ? $"{node} shut down, as a downed member must" : $"the process of {node} has ended";
            if (state is "dead" && earlier is not (null or "dead" or "stopped") && action is not "kill")
                yield return new TimelineStep(at, "ended", node, earlier is "up" ? null : node, text, []);
        }
    }
}
