using ActorDist.Lab.Timelines;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.LocalDashboard;

/// <summary>Finds the faults that no button or script has logged: <c>pbm fault</c>, <c>kill -9</c>, or a node that shuts down.</summary>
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

        var recent = log.Where(fault => fault.At > at - Delay);
        var logged = recent.LastOrDefault(fault => fault.Action is "partition" or "heal")?.Action;
        if (before.Links.Count == 0 && after.Links.Count > 0 && logged is not "partition")
        {
            var rules = after.Links.GroupBy(link => link.Value, link => link.Key.Replace(">", " to ", StringComparison.Ordinal), StringComparer.Ordinal)
                .Select(rule => $"{rule.Key}: {Names.Of(rule.Order(StringComparer.Ordinal))}");
            yield return new TimelineStep(at, "link fault", Node: "", By: null, string.Join("; ", rules), []);
        }
        else if (before.Links.Count > 0 && after.Links.Count == 0 && logged is not "heal")
        {
            yield return new TimelineStep(at, "healed", Node: "", By: null, "no link fault is left", []);
        }
    }
}
