using ActorDist.Harness.Clients;
using ActorDist.Harness.Cloud;
using ActorDist.Harness.Links;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Cloud;
using ActorDist.SystemTests.Doors;
using Xunit;

namespace ActorDist.SystemTests.Autoscaling;

/// <summary>A node behind slow links stays a member, so it keeps reconciling its groups. The cloud's ledger shows its progress.</summary>
[FullTier]
public sealed class SlowReconcilerSpec : IAsyncDisposable
{
    private const string Group = "shop/web";

    private readonly TemporaryDirectory _files = new();
    private readonly CloudSpec _cloud = CloudSpec.Of(freePort: true, "50ms");
    private readonly RealCluster _cluster;

    public SlowReconcilerSpec() =>
        _cluster = new RealCluster(RealCluster.Of(3, Downing.OnCrash, $"actordist.autoscale.cloud.url=\"{_cloud.Http}\""));

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask DisposeAsync()
    {
        await _cluster.DisposeAsync();
        _files.Dispose();
    }

    [SimulatedFact]
    public async Task A_reconciler_behind_slow_links_deletes_servers_before_the_heal()
    {
        var options = new CloudOptions(_cloud.Port, _files["cloud.db"], TimeSpan.FromMilliseconds(50), CloudOptions.UsualQuota);
        await using var host = await CloudHost.StartAsync(options, TimeProvider.System, Cancellation);
        await _cluster.ResetAsync(Cancellation);
        await ScaleAsync(_cluster.Nodes[0], "fill", 6);
        await Eventually.HoldsAsync(async () => await CountAsync("created") == 6);
        var owner = await FindReconcilerAsync();
        var others = _cluster.Others(owner);
        var ownLinks = new LinkFault.Partition([owner.Name], [.. others.Select(node => node.Name)]);
        await new FaultSwitchLinks(() => _cluster.Nodes).BreakAsync(new LinkFault.Slow(Delay: "700ms") { Only = ownLinks }, Cancellation);

        await ScaleAsync(others[0], "remove", -2);

        await Eventually.HoldsAsync(async () => await CountAsync("deleted") == 2);
        Assert.Same(owner, await FindReconcilerAsync());
    }

    private static async Task ScaleAsync(NodeProcess node, string requestId, int change)
    {
        var reply = await node.Client.SubmitAsync(new ScalingRequest(requestId, Group, change), RealCluster.Deadline, Cancellation);
        Assert.Equal(SubmitOutcome.Executed, reply.Outcome);
    }

    private async Task<int> CountAsync(string action)
    {
        var ledger = await new CloudClient(_cloud.Http).LedgerAsync(group: null, Cancellation);
        return ledger.Count(entry => string.Equals(entry.Action, action, StringComparison.Ordinal));
    }

    private async Task<NodeProcess> FindReconcilerAsync()
    {
        var group = (await new CloudClient(_cloud.Http).LedgerAsync(group: null, Cancellation))[0].Group;
        using var pbm = await PbmSocket.ConnectAsync(_cluster.Nodes[0].Spec.PbmPort, Cancellation);
        string[] command = ["cluster-sharding", "find-entity", "-r", "converger", "-e", group];
        var found = (await pbm.RunAsync(command, isStreaming: false, Cancellation)).Text;
        return Assert.Single(_cluster.Nodes, node => found.Contains(node.Spec.Address, StringComparison.Ordinal));
    }
}
