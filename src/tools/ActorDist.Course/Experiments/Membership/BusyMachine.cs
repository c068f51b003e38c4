using System.Diagnostics;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;

namespace ActorDist.Course.Experiments.Membership;

/// <summary>Runs six busy loops beside the nodes for ten minutes, to check that slow nodes are not downed.</summary>
internal sealed class BusyMachine : IClusterExperiment
{
    private const int Loops = 6;
    private static readonly TimeSpan Duration = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan Word = TimeSpan.FromMinutes(1);

    /// <inheritdoc/>
    public string Name => "busy-machine";

    /// <inheritdoc/>
    public string Claim => "No node is downed while six busy loops compete for the CPU for ten minutes.";

    /// <inheritdoc/>
    public string Explanation =>
        "A node is downed only after a long silence, or if its process is proven to be gone. A busy node's heartbeats are late, but "
        + "they keep arriving.";

    /// <inheritdoc/>
    public ClusterSpec Cluster => ClusterSpec.Of(5, "demo", freePorts: true, []);

    /// <inheritdoc/>
    public bool TakesMoreNodes => true;

    /// <inheritdoc/>
    public async Task<Finding> RunAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        var before = await UidsAsync(cluster.Nodes[0], cancellation);
        var (looks, unanswered, suspicions) = (0L, 0L, 0L);
        using (new BusyLoops(Loops))
        {
            cluster.Say("busy", $"{Loops} loops for {Duration.TotalMinutes:0} minutes");
            var clock = Stopwatch.StartNew();
            // Stop early if a node exits, because the claim has already failed.
            for (var said = Word; clock.Elapsed < Duration && cluster.Nodes.All(IsRunning); await Task.Delay(Interval, cancellation))
            {
                foreach (var node in cluster.Nodes)
                {
                    looks++;
                    try
                    {
                        suspicions += (await node.Client.MembersAsync(cancellation)).Unreachable.Count;
                    }
                    catch (HttpRequestException)
                    {
                        unanswered++;
                    }
                }

                if (clock.Elapsed >= said)
                {
                    cluster.Say("busy", $"for {said.TotalMinutes:0} minutes: {suspicions} reports of an unreachable node in {looks} polls");
                    said += Word;
                }
            }
        }

        var ended = cluster.Nodes.Where(node => !IsRunning(node)).Select(node => node.Name).ToList();
        var after = ended.Count > 0 ? [] : await UidsAsync(cluster.Nodes[0], cancellation);
        (string, long)[] counts = [("looks", looks), ("not answered", unanswered), ("seen unreachable", suspicions), ("ended", ended.Count)];
        return ended.Count > 0 ? Finding.Violated($"{Names.Of(ended)} ended", counts)
            : !after.SetEquals(before) ? Finding.Violated("the membership changed", counts)
            : Finding.Held(counts);
    }

    private static bool IsRunning(NodeProcess node) => node.State == NodeState.Running;

    private static async Task<HashSet<string>> UidsAsync(NodeProcess node, CancellationToken cancellation) =>
        [.. (await node.Client.MembersAsync(cancellation)).Members.Select(member => member.NodeUid)];
}
