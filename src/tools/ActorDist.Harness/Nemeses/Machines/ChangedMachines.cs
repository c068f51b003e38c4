using ActorDist.Harness.Processes;

namespace ActorDist.Harness.Nemeses.Machines;

/// <summary>
/// Removes, adds or replaces a machine and reconfigures the replica set under load. Healing reverses the change, which restores the cluster
/// size.
/// </summary>
/// <param name="goes">The node to remove, if any.</param>
/// <param name="comes">Whether to add a node with an empty disk.</param>
/// <param name="farewells">How the removed node departs, in the change and in its reversal.</param>
internal sealed class ChangedMachines(string? goes, bool comes, (MachineRetirement First, MachineRetirement Last) farewells)
    : Fault(
        goes is null ? "machines" : $"machine {goes}",
        goes is null ? "a new machine joins the replica set" : $"{goes} is removed{(comes ? " and replaced by a new machine" : "")}")
{
    private static readonly TimeSpan Begun = TimeSpan.FromMilliseconds(200);
    private string? _new;

    /// <inheritdoc/>
    public override async Task<string?> BeginAsync(FaultyCluster cluster, CancellationToken cancellation)
    {
        _new = comes ? cluster.NewName : null;
        return await ChangeAsync(cluster, goes, _new, farewells.First, cancellation);
    }

    /// <inheritdoc/>
    public override async Task<string?> EndAsync(FaultyCluster cluster, CancellationToken cancellation)
    {
        var seen = await ChangeAsync(cluster, _new, goes, farewells.Last, cancellation);
        if (_new is not null)
            cluster.Forget(_new);
        return seen;
    }

    private static async Task<string> ChangeAsync(FaultyCluster cluster, string? leaver, string? newcomer, MachineRetirement farewell, CancellationToken cancellation)
    {
        if (farewell is MachineRetirement.Died or MachineRetirement.Left)
            await GoAsync();
        // If the original change was interrupted, this node may still be running.
        if (newcomer is not null && !cluster.IsRunning(newcomer))
            await cluster.StartAsync(newcomer, cancellation);
        var change = cluster.ChangeReplicasAsync(newcomer is null ? [] : [newcomer], leaver is null ? [] : [leaver], cancellation);
        if (farewell == MachineRetirement.DiesMeanwhile)
            await Task.WhenAll(change, GoMeanwhileAsync());
        var replicas = await change;
        if (farewell == MachineRetirement.LeavesAfter)
            await GoAsync();
        return $"{(leaver is null ? "" : $"{leaver} {Told(farewell)}; ")}the replicas are {Names.Of(replicas)}";

        async Task GoMeanwhileAsync()
        {
            await Task.Delay(Begun, cancellation);
            await GoAsync();
        }

        async Task GoAsync()
        {
            if (leaver is null)
                return;
            var node = cluster.Node(leaver);
            await node.EndAsync(farewell is MachineRetirement.Died or MachineRetirement.DiesMeanwhile ? TimeSpan.Zero : ClusterControl.LeaveTimeout, cancellation);
            node.WipeDisk();
        }
    }

    private static string Told(MachineRetirement farewell) => farewell switch
    {
        MachineRetirement.Died => "died before the change",
        MachineRetirement.Left => "left before the change",
        MachineRetirement.DiesMeanwhile => "died during the change",
        _ => "left after the change",
    };
}
