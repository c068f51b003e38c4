using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Models.VersionedRegister;
using ActorDist.Verification.Verdicts;

namespace ActorDist.Harness.Runs;

/// <summary>Checks that nodes serve requests again after healing. A linearizable read requires the node to reach a majority.</summary>
internal static class NodeProbe
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(200);

    /// <summary>Reads a register through every node. A node that does not answer in time is a gap.</summary>
    public static async Task<RunCoverage> ReadAsync(IReadOnlyList<NodeProcess> nodes, CancellationToken cancellation)
    {
        var answered = await Task.WhenAll(nodes.Select(node => Polling.UntilAsync(token => AnswersAsync(node, token), Timeout, Interval, cancellation)));
        string[] names = [.. nodes.Select(node => node.Name)];
        return new RunCoverage().AfterHealing(answered.Count(each => each)).NodesRead(names, names.Where((_, index) => answered[index]));
    }

    private static async Task<bool> AnswersAsync(NodeProcess node, CancellationToken cancellation)
    {
        var (outcome, _) = await node.Client.Within(RequestTimeout).RegisterAsync("lab-probe", RegisterCommand.Get(), cancellation);
        return outcome == OperationOutcome.Ok;
    }
}
