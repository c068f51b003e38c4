using ActorDist.Autoscale.Doors;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Requests;
using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;
using Xunit;

namespace ActorDist.Node.Tests.Http;

/// <summary>Applies scaling requests to their groups by request ID, on the real state machines.</summary>
public sealed class GroupEffectStoreSpec
{
    private static readonly RegisterSettings Settings = new(1, TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(0.1), 1, 1, 1, TimeSpan.Zero);
    private readonly InMemoryGroups _registers = new();
    private readonly ScalingGroups _groups;
    private readonly GroupEffectStore _store;

    public GroupEffectStoreSpec()
    {
        _groups = new ScalingGroups(_registers, _registers, TimeProvider.System);
        _store = new GroupEffectStore(new RegisterEffectStore(_registers), _groups, _registers, Settings, TimeProvider.System);
    }

    [Fact]
    public async Task A_request_scales_the_named_group_once()
    {
        var group = await CreateAsync("acme", "web");
        Assert.Equal(EffectWriteStatus.Written, await WriteAsync("order-1", "web", 2));
        Assert.Equal(EffectWriteStatus.Written, await WriteAsync("order-1", "web", 2));
        Assert.Equal(EffectWriteStatus.Written, await WriteAsync("order-2", "acme/web", 1));
        Assert.Equal(3, (await _groups.ReadAsync(group))!.Desired);
        Assert.Equal("web", (await _store.ReadAsync("order-1")).Effect!.GroupId);
    }

    [Fact]
    public async Task A_missing_group_is_created_once_and_again_after_its_deletion()
    {
        await Task.WhenAll(Enumerable.Range(1, 5).Select(i => WriteAsync($"order-{i}", "web", 1)));
        var group = Assert.Single(await _groups.ListAsync(GroupNames.UsualTenant));
        Assert.Equal(5, (await _groups.ReadAsync(group))!.Desired);

        await _groups.DecideAsync(group, null, stamp => new GroupCommand.Scale(stamp, -5));
        await _groups.DecideAsync(group, null, stamp => new GroupCommand.Delete(stamp, Force: false));
        Assert.Equal(EffectWriteStatus.Written, (await Another().WriteAsync(new ScalingEffect("order-6", "web", 2))).Status);
        var groups = await _groups.ListAsync(GroupNames.UsualTenant);
        Assert.Equal(2, (await _groups.ReadAsync(groups[^1]))!.Desired);
        Assert.NotEqual(group, groups[^1], StringComparer.Ordinal);
    }

    [Fact]
    public async Task Concurrent_requests_wait_for_a_groups_creation_under_either_form_of_its_name()
    {
        List<Task<EffectWriteStatus>> writes = [];
        var held = new TaskCompletionSource();
        _registers.Held = held.Task;
        writes.AddRange([WriteAsync("order-1", "web", 1), WriteAsync("order-2", "default/web", 1)]);
        held.SetResult();
        Assert.All(await Task.WhenAll(writes), status => Assert.Equal(EffectWriteStatus.Written, status));
    }

    [Fact]
    public async Task A_retry_of_an_interrupted_request_scales_the_same_group_only_once()
    {
        var group = await CreateAsync("acme", "web");
        var operations = 0;
        _registers.Fails = key => key.Kind.SequenceEqual(EffectStateMachine.KindName) && ++operations > 1
            ? new Outcome(OutcomeKind.Failed, null, default, "no quorum")
            : null;
        Assert.Equal(EffectWriteStatus.Unknown, await WriteAsync("order-1", "web", 2));
        _registers.Fails = _ => null;

        // The name is now ambiguous.
        await CreateAsync("other", "web");
        Assert.Equal(EffectWriteStatus.Written, await WriteAsync("order-1", "web", 2));
        Assert.Equal(2, (await _groups.ReadAsync(group))!.Desired);
        Assert.Equal(EffectWriteStatus.Refused, (await Another().WriteAsync(new ScalingEffect("order-2", "web", 2))).Status);
    }

    [Fact]
    public async Task A_request_that_the_group_rejects_records_no_effect()
    {
        var group = await CreateAsync("acme", "web");
        await _groups.DecideAsync(group, null, stamp => new GroupCommand.Pause(stamp));
        Assert.Equal(EffectWriteStatus.Refused, await WriteAsync("order-1", "web", 2));
        Assert.Null((await _store.ReadAsync("order-1")).Effect);
    }

    [Fact]
    public async Task Another_body_under_the_same_id_is_a_conflict()
    {
        await WriteAsync("order-1", "web", 2);
        Assert.Equal(EffectWriteStatus.Conflict, await WriteAsync("order-1", "web", 3));
        Assert.Equal(EffectWriteStatus.Conflict, await WriteAsync("order-1", "api", 2));
    }

    /// <summary>The store of another node, which has not cached any name.</summary>
    private GroupEffectStore Another() => new(
        new RegisterEffectStore(_registers), new ScalingGroups(_registers, _registers, TimeProvider.System), _registers, Settings, TimeProvider.System);

    private async Task<string> CreateAsync(string tenant, string name) => (await _groups.CreateAsync(
        tenant, key: null, new GroupConfiguration(name, 0, 0, 100, DeletionOrder.OldestFirst, []), "{}"u8.ToArray(), [])).Group;

    private async Task<EffectWriteStatus> WriteAsync(string id, string group, int change) =>
        (await _store.WriteAsync(new ScalingEffect(id, group, change))).Status;
}
