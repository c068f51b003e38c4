using ActorDist.Harness.Processes;

namespace ActorDist.Harness.Runs;

/// <summary>Records the state of each process and each node's view of the membership.</summary>
internal static class MemberSampler
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    public static BackgroundLoop Start(ClusterHome home, Timeline timeline) =>
        BackgroundLoop.Sampling(Interval, stop => SampleAsync(home, timeline, stop));

    /// <exception cref="HttpRequestException">A running node did not answer. The others are recorded.</exception>
    public static Task SampleAsync(ClusterHome home, Timeline timeline, CancellationToken cancellation) => Task.WhenAll(home.Nodes.Select(async node =>
    {
        var state = node.State switch { NodeState.Running => "up", NodeState.Paused => "paused", _ => "dead" };
        timeline.Add(new Mark(timeline.Now, MarkKind.Process, node.Name, Text: state));
        if (state is "up")
            timeline.Sees(node.Name, await node.Client.MembersAsync(cancellation), home.Nodes.Select(each => each.Name));
    }));
}
