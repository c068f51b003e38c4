using ActorDist.Autoscale.Convergence.Running;
using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Requests;
using ActorDist.Autoscale.Requests.Records;
using ActorDist.Autoscale.Tenants;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Tests.Registers;
using Akka.Actor;
using Xunit;

namespace ActorDist.Autoscale.Tests.Requests;

/// <summary>An owner crashed after it changed the group under an idempotency key.</summary>
public sealed class InterruptedKeyedRequestSpec
{
    /// <summary>With many later requests, the record has moved out of the group's register.</summary>
    [Theory]
    [InlineData(0)]
    [InlineData(200)]
    public async Task A_lookup_by_ID_finds_a_request_only_if_it_changed_the_group(int laterRequests)
    {
        await using var nodes = await RegisterNodes.StartAsync(
            1, TestContext.Current.CancellationToken, settings: null,
            new TenantStateMachine(), new ScalingGroupStateMachine(), new EffectStateMachine(), new RequestTargetStateMachine());
        var (consensus, time) = (nodes["n1"].Consensus, TimeProvider.System);
        var groups = new ScalingGroups(consensus, new ConvergenceClient(ActorRefs.Nobody, new(), time), time);
        var store = new RequestExecutor(groups.Store, consensus, nodes["n1"].Part<RegisterSettings>(), time, answersEarly: () => true);
        var configuration = new GroupConfiguration("web", 0, 0, 1000, DeletionOrder.OldestFirst, []);
        var group = (await groups.CreateAsync("acme", key: null, configuration, "{}"u8.ToArray(), [])).Group;
        string[] ids = ["applied", "not-sent", "other-command", "rejected"];
        foreach (var id in ids)
        {
            var target = new RequestTarget(new ScalingEffect(id, group, 1), group, time.GetUtcNow().ToUnixTimeMilliseconds());
            await new RequestRegisters(consensus).WriteTargetAsync(id, RequestTargetStateMachine.Settle(target));
        }

        await ScaleAsync("applied");
        await groups.DecideAsync(group, "other-command", stamp => new GroupCommand.Pause(stamp));
        await ScaleAsync("rejected");
        await groups.DecideAsync(group, key: null, stamp => new GroupCommand.Resume(stamp));
        for (var i = 0; i < laterRequests; i++)
            await ScaleAsync($"later-{i}");

        var reads = await Task.WhenAll(ids.Select(store.ReadAsync));

        Assert.Equal([new EffectRead(new ScalingEffect("applied", group, 1)), EffectRead.Absent, EffectRead.Absent, EffectRead.Absent], reads);
        Assert.Equal(1 + laterRequests, (await groups.ReadAsync(group))!.Desired);

        Task ScaleAsync(string id) => groups.Store.Writes.DecideAsync(group, id, stamp => new GroupCommand.Scale(stamp, 1));
    }
}
