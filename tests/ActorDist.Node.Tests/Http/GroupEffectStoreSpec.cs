using ActorDist.Autoscale.Doors;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Requests;
using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;
using Xunit;

namespace ActorDist.Node.Tests.Http;

/// <summary>Requests with an ID and the groups that follow them, on the real state machines.</summary>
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
    public async Task TheGroupOfThatName_Follows_Once()
    {
        var group = await CreateAsync("acme", "web");
        Assert.Equal(EffectWriteStatus.Written, await WriteAsync("order-1", "web", 2));
        Assert.Equal(EffectWriteStatus.Written, await WriteAsync("order-1", "web", 2));
        Assert.Equal(EffectWriteStatus.Written, await WriteAsync("order-2", "acme/web", 1));
        Assert.Equal(3, (await _groups.ReadAsync(group))!.Desired);
        Assert.Equal("web", (await _store.ReadAsync("order-1")).Effect!.GroupId);
    }

    [Fact]
    public async Task AGroupThatDoesNotExist_IsMadeOnce_AndAgainAfterItsDeletion()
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
    public async Task WhoeverComesWhileAGroupIsMade_WaitsForIt_HoweverItIsCalled()
    {
        List<Task<EffectWriteStatus>> writes = [];
        var held = new TaskCompletionSource();
        _registers.Held = held.Task;
        writes.AddRange([WriteAsync("order-1", "web", 1), WriteAsync("order-2", "default/web", 1)]);
        held.SetResult();
        Assert.All(await Task.WhenAll(writes), status => Assert.Equal(EffectWriteStatus.Written, status));
    }

    [Fact]
    public async Task WhoeverGoesOnInTheMiddle_ScalesTheSameGroup_AndNoMore()
    {
        var group = await CreateAsync("acme", "web");
        var operations = 0;
        _registers.Fails = key => key.Kind.SequenceEqual(EffectStateMachine.KindName) && ++operations > 1
            ? new Outcome(OutcomeKind.Failed, null, default, "no quorum")
            : null;
        Assert.Equal(EffectWriteStatus.Unknown, await WriteAsync("order-1", "web", 2));
        _registers.Fails = _ => null;

        // By now the name stands for two.
        await CreateAsync("other", "web");
        Assert.Equal(EffectWriteStatus.Written, await WriteAsync("order-1", "web", 2));
        Assert.Equal(2, (await _groups.ReadAsync(group))!.Desired);
        Assert.Equal(EffectWriteStatus.Refused, (await Another().WriteAsync(new ScalingEffect("order-2", "web", 2))).Status);
    }

    [Fact]
    public async Task WhatTheGroupRefuses_HasNoEffect()
    {
        var group = await CreateAsync("acme", "web");
        await _groups.DecideAsync(group, null, stamp => new GroupCommand.Pause(stamp));
        Assert.Equal(EffectWriteStatus.Refused, await WriteAsync("order-1", "web", 2));
        Assert.Null((await _store.ReadAsync("order-1")).Effect);
    }

    [Fact]
    public async Task AnotherBodyUnderTheSameId_LearnsOfTheFirst()
    {
        await WriteAsync("order-1", "web", 2);
        Assert.Equal(EffectWriteStatus.Conflict, await WriteAsync("order-1", "web", 3));
        Assert.Equal(EffectWriteStatus.Conflict, await WriteAsync("order-1", "api", 2));
    }

    /// <summary>At a node that has not looked the name up yet.</summary>
    private GroupEffectStore Another() => new(
        new RegisterEffectStore(_registers), new ScalingGroups(_registers, _registers, TimeProvider.System), _registers, Settings, TimeProvider.System);

    private async Task<string> CreateAsync(string tenant, string name) => (await _groups.CreateAsync(
        tenant, key: null, new GroupConfiguration(name, 0, 0, 100, DeletionOrder.OldestFirst, []), "{}"u8.ToArray(), [])).Group;

    private async Task<EffectWriteStatus> WriteAsync(string id, string group, int change) =>
        (await _store.WriteAsync(new ScalingEffect(id, group, change))).Status;
}
