using ActorDist.Autoscale.Convergence.Running;
using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Tenants;
using ActorDist.Cluster.Tests.Registers;
using Akka.Actor;
using Xunit;

namespace ActorDist.Autoscale.Tests.Tenants;

public sealed class FullTenantSpec
{
    [Fact]
    [FullTier]
    public async Task A_creation_that_evicted_an_abandoned_entry_is_replayed_and_uses_no_other_user_key()
    {
        await using var nodes = await RegisterNodes.StartAsync(
            1, TestContext.Current.CancellationToken, settings: null, new TenantStateMachine(), new ScalingGroupStateMachine());
        var (consensus, time) = (nodes["n1"].Consensus, TimeProvider.System);
        var groups = new ScalingGroups(consensus, new ConvergenceClient(ActorRefs.Nobody, new(), time), time);
        await Task.WhenAll(Enumerable.Range(0, GroupLimits.MaxGroups).Select(i =>
        {
            // The first entry is old enough to count as abandoned.
            var stamp = CommandStamp.Of(i == 0 ? 1 : time.GetUtcNow().ToUnixTimeMilliseconds(), Guid.NewGuid());
            return consensus.ExecuteAsync(TenantStateMachine.KeyOf("acme"), new TenantCommand.Add(stamp, Guid.NewGuid()).Encode(), default);
        }));

        var (created, other, retried) = (await CreateAsync("web"), await CreateAsync("web#2"), await CreateAsync("web"));

        Assert.Equal(GroupOutcome.Done, created.Reply?.Outcome);
        Assert.Equal(TenantOutcome.TooManyGroups, other.Listed);
        Assert.Equal((created.Group, true), (retried.Group, retried.Reply?.IsReplay));

        Task<GroupAnswer> CreateAsync(string key) =>
            groups.CreateAsync("acme", key, new GroupConfiguration("web", 0, 0, 10, DeletionOrder.OldestFirst, []), "{}"u8.ToArray(), []);
    }
}
