using ActorDist.Autoscale.GroupAccess.Naming;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Requests;
using ActorDist.Autoscale.Requests.Records;
using Xunit;
using ModelNode = ActorDist.Autoscale.Tests.Requests.ModelCluster.Node;

namespace ActorDist.Autoscale.Tests.Requests;

/// <summary>Applies scaling requests to their groups by request ID, on the real state machines.</summary>
public sealed class RequestExecutorTests
{
    private readonly ModelCluster _cluster = new(1);
    private readonly ModelNode _node;

    public RequestExecutorTests() => _node = new ModelNode(_cluster);

    [Fact]
    public void A_request_scales_the_named_group_once()
    {
        var group = Create("acme", "web");
        Assert.Equal(EffectWriteStatus.Written, Write("order-1", "web", 2));
        Assert.Equal(EffectWriteStatus.Written, Write("order-1", "web", 2));
        Assert.Equal(EffectWriteStatus.Written, Write("order-2", "acme/web", 1));
        Assert.Equal(3, Size(group));
        Assert.Equal("web", _cluster.Run(() => _node.Store.ReadAsync("order-1")).Effect!.GroupId);
    }

    [Fact]
    public void A_missing_group_is_created_once_and_again_after_its_deletion()
    {
        _cluster.Run(() => Task.WhenAll(Enumerable.Range(1, 5).Select(i => _node.Store.WriteAsync(new($"order-{i}", "web", 1)))));
        var group = Assert.Single(_cluster.Run(() => _node.Groups.ListAsync(GroupNames.UsualTenant)));
        Assert.Equal(5, Size(group));

        _cluster.Run(() => _node.Groups.DecideAsync(group, null, stamp => new GroupCommand.Scale(stamp, -5)));
        _cluster.Run(() => _node.Groups.DecideAsync(group, null, stamp => new GroupCommand.Delete(stamp, Force: false)));
        Assert.Equal(EffectWriteStatus.Written, Write("order-6", "web", 2, new ModelNode(_cluster)));
        var groups = _cluster.Run(() => _node.Groups.ListAsync(GroupNames.UsualTenant));
        Assert.Equal(2, Size(groups[^1]));
        Assert.NotEqual(group, groups[^1], StringComparer.Ordinal);
    }

    [Fact]
    public void Concurrent_requests_wait_for_a_groups_creation_under_either_form_of_its_name()
    {
        var writes = _cluster.Run(() => Task.WhenAll(
            _node.Store.WriteAsync(new("order-1", "web", 1)), _node.Store.WriteAsync(new("order-2", "default/web", 1))));

        Assert.All(writes, write => Assert.Equal(EffectWriteStatus.Written, write.Status));
    }

    [Fact]
    public void A_retry_of_an_interrupted_request_scales_the_same_group_only_once()
    {
        var group = Create("acme", "web");
        var cutOff = new ModelNode(_cluster) { AnswersEarly = false, Fails = _ => _cluster.Applied.Count > 0 };
        Assert.Equal(EffectWriteStatus.Unknown, Write("order-1", "web", 2, cutOff));

        // The name is now ambiguous.
        Create("other", "web");
        Assert.Equal(EffectWriteStatus.Written, Write("order-1", "web", 2));
        Assert.Equal(2, Size(group));
        Assert.Equal(EffectWriteStatus.Refused, Write("order-2", "web", 2, new ModelNode(_cluster)));
    }

    [Fact]
    public void A_request_that_the_group_rejects_records_no_effect()
    {
        var group = Create("acme", "web");
        _cluster.Run(() => _node.Groups.DecideAsync(group, null, stamp => new GroupCommand.Pause(stamp)));
        Assert.Equal(EffectWriteStatus.Refused, Write("order-1", "web", 2));
        Assert.Null(_cluster.Run(() => _node.Store.ReadAsync("order-1")).Effect);
    }

    [Fact]
    public void Another_body_under_the_same_id_is_a_conflict()
    {
        Write("order-1", "web", 2);
        Assert.Equal(EffectWriteStatus.Conflict, Write("order-1", "web", 3));
        Assert.Equal(EffectWriteStatus.Conflict, Write("order-1", "api", 2));
    }

    private string Create(string tenant, string name) => RequestModelTests.Create(_cluster, tenant, name);

    private int Size(string group) => _cluster.Run(() => _node.Groups.ReadAsync(group))!.Desired;

    private EffectWriteStatus Write(string id, string group, int change, ModelNode? node = null) =>
        _cluster.Run(() => (node ?? _node).Store.WriteAsync(new ScalingEffect(id, group, change))).Status;
}
