using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Requests;
using ActorDist.Autoscale.Requests.Records;
using Xunit;
using ModelNode = ActorDist.Autoscale.Tests.Requests.ModelCluster.Node;

namespace ActorDist.Autoscale.Tests.Requests;

/// <summary>A request is answered before its record is written. No reader may notice that.</summary>
public sealed class EarlyAnswerTests
{
    /// <summary>A group that has converged first can go at once. Otherwise its owner ends the deletion.</summary>
    public static TheoryData<bool, string> Cases =>
        new MatrixTheoryData<bool, string>([true, false], ["listing", "lookup", "retry", "report"]);

    [Theory]
    [MemberData(nameof(Cases))]
    public void An_acknowledged_request_is_found_in_every_order_of_its_record_and_its_groups_deletion(bool converges, string reader)
    {
        HashSet<EffectWriteStatus> answers = [];
        var runs = Interleavings.Explore(cluster =>
        {
            var effect = new ScalingEffect("order", RequestModelTests.Create(cluster, "acme", "web"), -1);
            return () => Task.WhenAll(SubmitAndReadAsync(cluster, effect), DeleteAndCheckAsync(new ModelNode(cluster), effect.GroupId));
        });

        Assert.Equal([EffectWriteStatus.Written, EffectWriteStatus.Refused], answers.Order());
        Assert.InRange(runs, 20, int.MaxValue);

        async Task SubmitAndReadAsync(ModelCluster cluster, ScalingEffect effect)
        {
            var write = await new ModelNode(cluster).Store.WriteAsync(effect);
            answers.Add(write.Status);
            var isExecuted = write.Status == EffectWriteStatus.Written;
            Assert.Equal(isExecuted, await IsFoundAsync(new ModelNode(cluster).Store, effect, reader));
            Assert.Equal(isExecuted ? 1 : 0, cluster.Applied.Count);
        }

        async Task DeleteAndCheckAsync(ModelNode node, string group)
        {
            if (converges)
                await RequestModelTests.ConvergeAsync(node, group);
            await RequestModelTests.DeleteAsync(node, group);
            Assert.Null(await node.Groups.ReadAsync(group));
        }
    }

    [Theory]
    [InlineData("listing")]
    [InlineData("lookup")]
    [InlineData("retry")]
    [InlineData("report")]
    public void An_unrecorded_request_is_found_on_full_disks(string reader)
    {
        var cluster = new ModelCluster(1);
        var effect = new ScalingEffect("order", RequestModelTests.Create(cluster, "acme", "web"), 1);
        var full = new ModelNode(cluster) { Fails = IsUpdate };
        Assert.Equal(EffectWrite.Written, cluster.Run(() => full.Store.WriteAsync(effect)));

        Assert.True(cluster.Run(() => IsFoundAsync(full.Store, effect, reader)));
    }

    [Fact]
    public void A_deletion_leaves_an_entry_open_while_its_claim_is_missing()
    {
        var cluster = new ModelCluster(1);
        var node = new ModelNode(cluster);
        var group = RequestModelTests.Create(cluster, "acme", "web");
        var batch = new ScaleBatch([new("not-restored-yet", Token: 1, Sequence: 1, Confirms: 0, new(default, 1))], [], []);
        cluster.Run(() => node.ExecuteAsync(new(ScalingGroupStateMachine.KindName, group), batch.Encode(), default));

        cluster.Run(() => node.Groups.DecideAsync(group, null, stamp => new GroupCommand.Delete(stamp, Force: false)));

        Assert.True(cluster.Run(() => node.Groups.ReadAsync(group))!.Ledger.HasOpenEffects);
    }

    [Fact]
    public void An_empty_group_that_had_requests_is_deleted_at_once()
    {
        var cluster = new ModelCluster(1);
        var node = new ModelNode(cluster);
        var group = RequestModelTests.Create(cluster, "acme", "web");
        Assert.Equal(EffectWrite.Written, cluster.Run(() => node.Store.WriteAsync(new ScalingEffect("order", group, -1))));
        cluster.Run(() => RequestModelTests.ConvergeAsync(node, group));

        var answer = cluster.Run(() => node.Groups.DecideAsync(group, null, stamp => new GroupCommand.Delete(stamp, Force: false)));

        Assert.True(answer.Reply!.IsGone);
    }

    [Fact]
    public void A_group_stays_while_its_ledger_cannot_be_settled()
    {
        var cluster = new ModelCluster(1);
        var group = RequestModelTests.Create(cluster, "acme", "web");
        var node = new ModelNode(cluster) { Fails = IsUpdate };
        Assert.Equal(EffectWrite.Written, cluster.Run(() => node.Store.WriteAsync(new ScalingEffect("order", group, -1))));
        cluster.Run(() => RequestModelTests.ConvergeAsync(node, group));

        var answer = cluster.Run(() => node.Groups.DecideAsync(group, null, stamp => new GroupCommand.Delete(stamp, Force: true)));
        Assert.Null(answer.Reply);
        cluster.Run(() => node.Groups.Store.Writes.DecideAsync(group, null, stamp => new GroupCommand.Delete(stamp, Force: true)));
        cluster.Run(() => RequestModelTests.ConvergeAsync(node, group));

        Assert.Equal(GroupStatus.Deleting, cluster.Run(() => node.Groups.ReadAsync(group))!.Status);
    }

    private static bool IsUpdate(ReadOnlyMemory<byte> command) =>
        RequestTargetStateMachine.ClaimUpdatedBy(RequestTargetStateMachine.KeyOf("order"), command.Span) is not null;

    private static async Task<bool> IsFoundAsync(RequestExecutor store, ScalingEffect effect, string reader) => reader switch
    {
        "listing" => (await store.ListAsync("", 10)).Effects.Contains(effect),
        "lookup" => (await store.ReadAsync(effect.RequestId)).Effect == effect,
        "retry" => await store.WriteAsync(effect) == EffectWrite.Replay(effect, effect),
        _ => (await store.Answers.LookUpAsync(effect)).Answer?.Reply?.Outcome is GroupOutcome.Done or GroupOutcome.NoChange,
    };
}
