using ActorDist.Harness.Clients;
using ActorDist.Harness.Links;
using ActorDist.Harness.Processes;
using Xunit;

namespace ActorDist.SystemTests.MainJob;

/// <summary>Downing is off, so a paused node keeps its shards.</summary>
public abstract class OwnerBypassSpec : ClusterTest
{
    private static readonly ScalingRequest Order = new("order-1", "shop/web", 2);

    private OwnerBypassSpec(params string[] settings)
        : base(RealCluster.Of(3, Downing.Off, ["actordist.requests.shards=3", .. settings]))
    {
    }

    private static Task<SubmitReply> SubmitAsync(NodeProcess node) => node.Client.SubmitAsync(Order, RealCluster.Deadline, Cancellation);

    private async Task<NodeProcess> FindOwnerAsync()
    {
        await Cluster.ShardHomesWithAsync(Cluster.Nodes, Cancellation);
        return Home.Node((await Home.Nodes[0].Client.OwnerAsync(Order.RequestId, RealCluster.Deadline, Cancellation))!);
    }

    [FullTier]
    public sealed class ByDefault() : OwnerBypassSpec()
    {
        [SimulatedFact]
        public async Task A_request_bypasses_its_paused_owner_and_applies_once()
        {
            var owner = await FindOwnerAsync();
            var others = Cluster.Others(owner);
            await owner.PauseAsync(Cancellation);

            var replies = await Task.WhenAll(others.Select(SubmitAsync));

            Assert.All(replies, reply => Assert.Equal((SubmitOutcome.Executed, true), (reply.Outcome, reply.BypassedOwner)));
            Assert.Equal(others.Select(node => node.Name), replies.Select(reply => reply.Owner), StringComparer.Ordinal);
            Assert.False(await others[0].Client.OwnerAnswersAsync(Order.RequestId, TimeSpan.FromSeconds(3), Cancellation));

            await owner.ResumeAsync(Cancellation);
            await Eventually.HoldsAsync(async () =>
                await SubmitAsync(others[0]) is { Outcome: SubmitOutcome.Executed, BypassedOwner: false });
            Assert.Equal(2, (await owner.Client.GroupAsync(Order.GroupId, Cancellation))!.State.DesiredCapacity);
        }

        [SimulatedFact]
        public Task A_node_that_is_still_joining_does_not_wait_for_an_owner() => AssertNoWaitForOwnerAsync("Joining");

        [SimulatedFact]
        public Task A_node_that_is_weakly_up_does_not_wait_for_an_owner() => AssertNoWaitForOwnerAsync("WeaklyUp");

        [SimulatedFact]
        public async Task An_owner_that_is_only_slow_is_not_bypassed()
        {
            var owner = await FindOwnerAsync();
            var links = new FaultSwitchLinks(() => Cluster.Nodes);
            await links.BreakAsync(new LinkFault.Slow(Delay: "60ms"), Cancellation);
            var began = Cluster.Clock.Elapsed;

            var reply = await SubmitAsync(Cluster.Others(owner)[0]);

            Assert.Equal((SubmitOutcome.Executed, owner.Name), (reply.Outcome, reply.Owner));
            Assert.True(Cluster.Clock.Elapsed - began > TimeSpan.FromSeconds(1), "The request was too fast to test anything.");
        }

        private async Task AssertNoWaitForOwnerAsync(string status)
        {
            var (member, paused, joining) = (Cluster.Nodes[0], Cluster.Nodes[1], Cluster.Nodes[2]);
            await joining.StopAsync(ClusterControl.LeaveTimeout, Cancellation);
            await Cluster.MembersBecomeAsync([member, paused], [member, paused], Cancellation);

            // The leader moves no node to Up while a member is unreachable.
            await paused.PauseAsync(Cancellation);
            joining.Start(Home.Spec, [member.Spec]);
            await Eventually.HoldsAsync(async () => string.Equals(await StatusOfAsync(joining), status, StringComparison.Ordinal));

            // A restarted node also waits until the replicas have confirmed its disk, which must not count.
            var register = new Uri(joining.Spec.Http, "v1/registers/started");
            await Eventually.HoldsAsync(async () =>
                (await NodeHttp.SendAsync(HttpMethod.Put, register, NodeHttp.Json(1), RealCluster.Deadline, Cancellation)).IsDone);
            var began = Cluster.Clock.Elapsed;

            var reply = await SubmitAsync(joining);

            Assert.Equal((SubmitOutcome.Executed, joining.Name), (reply.Outcome, reply.Owner));
            Assert.InRange((Cluster.Clock.Elapsed - began).TotalSeconds, 0, 0.5);

            // If the status had changed before the request, this test would cover another case than its name says.
            Assert.Equal(status, await StatusOfAsync(joining));
        }

        private static async Task<string?> StatusOfAsync(NodeProcess node)
        {
            var members = await node.Client.MembersAsync(Cancellation);
            return members.Member(node.Name)?.Status;
        }
    }

    [FullTier]
    public sealed class TurnedOff() : OwnerBypassSpec("actordist.requests.bypass-silent-owner=off")
    {
        [SimulatedFact]
        public async Task A_request_waits_for_its_paused_owner()
        {
            var owner = await FindOwnerAsync();
            await owner.PauseAsync(Cancellation);

            var reply = await SubmitAsync(Cluster.Others(owner)[0]);

            Assert.Contains("No owner answered", reply.Error, StringComparison.Ordinal);
        }
    }
}
