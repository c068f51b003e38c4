using ActorDist.NodeVerification.Simulation.WholeNode;
using ActorDist.SimulationHost.Faults;
using ActorDist.Verification.Histories;

namespace ActorDist.SimulationHost.Checks;

/// <summary>
/// Writes two quorum objects while a primary is down, in a cluster without anti-entropy. A hint must bring it one, and a read the other.
/// </summary>
internal static class HintCheck
{
    private const string Marker = "hinted-marker", Key = $"siblings/{Marker}";

    /// <summary>Returns the violation, or null.</summary>
    public static async Task<string?> RunAsync(List<SimulatedNode> replicas, DiskAudit disks, FaultInjector faults)
    {
        var placement = await replicas[0].Client.PlacementAsync(Key, CancellationToken.None);
        var primary = replicas.Single(node => node.Name.Equals(placement.Primaries.First(), StringComparison.Ordinal));
        var (via, areWritten) = (replicas.First(node => node != primary), false);
        await faults.ApplyAsync(new ScheduledFault("kill", At: 0, For: 0, [primary.Name]), async () =>
        {
            // With n=2, even three replicas include a fallback.
            var put = await via.Client
                .QuorumPutAsync(Key, Marker, new() { N = 2, W = 2, Sloppy = true }, context: null, CancellationToken.None);
            areWritten = put.Outcome == OperationOutcome.Ok && await disks.WriteAsync(via, DiskAudit.Store.Quorum);
        });
        await faults.HealAsync(CancellationToken.None);
        var hinted = new DiskAudit.Write(DiskAudit.Store.Quorum, Marker, Time: 0);
        return !areWritten ? $"hints: {via.Name} did not acknowledge a put while only {primary.Name} was down"
            : !await MachineFaults.UntilAsync(() => DiskAudit.Holds(primary, hinted) is true) ? $"hints: {primary.Name} never got {Key}"
            : await disks.AwaitCopiesAsync() is { } missing ? $"replicas: after a read, {disks.Describe(missing)}"
            : null;
    }
}
