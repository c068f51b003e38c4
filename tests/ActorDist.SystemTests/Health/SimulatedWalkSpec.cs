using System.CommandLine;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Launcher;
using ActorDist.SystemTests.Doors;
using ActorDist.Testbed;
using Xunit;

namespace ActorDist.SystemTests.Health;

/// <summary>The walk on five simulated nodes, with the lab's own commands. ACTORDIST_SIMULATION_SEED picks another walk.</summary>
public abstract class SimulatedWalkSpec : HealthWalk
{
    private SimulatedWalkSpec(Downing downing)
        : base(5, downing)
    {
    }

    protected override TimeSpan Quiet => TimeSpan.FromSeconds(6);

    [SimulatedFact(MaxSimulatedMinutes = 30)]
    public Task Should_state_only_what_is_true_and_give_advice_that_works() =>
        WalkAsync(new Random(Random.Shared.Next()), "kill", "kill", "stop", "pause", "partition", "join", "leave", "up", "down");

    protected override async Task RunAsync(string[] words)
    {
        if (words is ["pbm", var node, .. var command])
        {
            using var pbm = await PbmSocket.ConnectAsync(Home.Node(node).Spec.PbmPort, Cancellation);
            Log((await pbm.RunAsync(command, isStreaming: false, Cancellation)).Text);
            return;
        }

        var exitCode = await ClusterCommand.Create().Parse([.. words.Skip(words[0] is "lab" ? 2 : 1), "--home", Home.Folder])
            .InvokeAsync(new InvocationConfiguration { ProcessTerminationTimeout = null, EnableDefaultExceptionHandler = false }, Cancellation);
        Log($"exit code {exitCode}");
    }

    protected override void Log(string text) => Console.WriteLine(text);

    protected override async Task<string> StatusAsync() => $"{await ClusterHealth.ReadAsync(Home, Cancellation)}";

    /// <summary>As in the demo and production profiles: a minority shuts down.</summary>
    [FullTier]
    public sealed class WithResolver() : SimulatedWalkSpec(Downing.OnCrashOrTimeout)
    {
        [SimulatedFact]
        public async Task Up_should_not_strand_a_node_behind_a_removed_member()
        {
            await RemoveTwoAsync();
            var before = Cluster.Clock.Elapsed;
            await TypeAsync("cluster.sh up");

            Assert.Empty(await ClusterControl.NotUpAsync(Home.Nodes, Cancellation));
            Assert.InRange((Cluster.Clock.Elapsed - before).TotalSeconds, 0, 10);
        }

        [SimulatedTheory]
        [InlineData(false)]
        [InlineData(true)]
        public async Task A_node_that_joined_through_a_removed_member_should_repeat_its_join_instead_of_restarting(bool hasEmptyDisk)
        {
            await RemoveTwoAsync();
            if (hasEmptyDisk)
                Home.Node("n3").WipeDisk();
            var node = await JoinThroughRemovedMemberAsync();
            await Task.Delay(TimeSpan.FromSeconds(1), Cancellation);
            var stranded = (await node.Client.MembersAsync(Cancellation)).Member("n3");
            Assert.NotNull(stranded);
            Assert.Null(await SeenByMajorityAsync("n3"));

            await Task.Delay(TimeSpan.FromSeconds(4), Cancellation);

            var admitted = await SeenByMajorityAsync("n3");
            Assert.Equal((stranded.NodeUid, true), (admitted?.NodeUid, admitted?.IsUp));
        }

        private async Task<MemberView?> SeenByMajorityAsync(string name) =>
            (await Home.Node("n2").Client.MembersAsync(Cancellation)).Member(name);

        private async Task RemoveTwoAsync()
        {
            await CheckAsync();
            await TypeAsync("cluster.sh kill n3");
            await TypeAsync("cluster.sh pause n1");
            await Eventually.HoldsAsync(async () => (await Home.Node("n2").Client.MembersAsync(Cancellation)).Member("n1") is null, "n1 is removed");
        }

        /// <summary>n3 joins through n1, which does not know yet that it was removed. A short pause keeps the others from answering first.</summary>
        private async Task<NodeProcess> JoinThroughRemovedMemberAsync()
        {
            var (removed, node, others) = (Home.Node("n1"), Home.Node("n3"), Home.Running.ToList());
            await Task.WhenAll(others.Select(other => other.PauseAsync(Cancellation)));
            await removed.ResumeAsync(Cancellation);
            node.Start(Home.Spec, [removed.Spec]);
            await Task.Delay(300, Cancellation);
            await Task.WhenAll(others.Select(other => other.ResumeAsync(Cancellation)));
            return node;
        }
    }

    /// <summary>As in the stage profile: both sides of a partition keep running.</summary>
    [FullTier]
    public sealed class WithoutResolver() : SimulatedWalkSpec(Downing.OnCrash);
}
