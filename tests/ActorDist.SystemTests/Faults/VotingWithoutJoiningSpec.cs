using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.SystemTests.Doors;
using Xunit;

namespace ActorDist.SystemTests.Faults;

/// <summary>Downing is off, so Akka never admits the restarted n3 while n1 is paused. Every majority then needs n3.</summary>
[FullTier]
public sealed class VotingWithoutJoiningSpec() : ClusterTest(RealCluster.Of(3))
{
    private NodeProcess Member => Home.Node("n2");

    private NodeProcess Restarted => Home.Node("n3");

    [Fact]
    public async Task A_restarted_replica_serves_but_starts_no_work_that_needs_all_stores()
    {
        await RestartBesidePausedNodeAsync(whileDown: () => { });

        foreach (var node in (NodeProcess[])[Member, Restarted])
        {
            await SucceedsAsync(node, $"v1/registers/{node.Name}");
            await SucceedsAsync(node, $"v1/quorum/shop/{node.Name}?w=2");
            await SucceedsAsync(node, $"v1/requests/{node.Name}");
            using var pbm = await PbmSocket.ConnectAsync(node.Spec.PbmPort, Cancellation);
            foreach (var command in (string[])["replicas remove -n n1", "backup create -f early.backup"])
            {
                await Eventually.HoldsAsync(async () => (await Member.Client.MembersAsync(Cancellation)).Unreachable.Count == 2);
                var (text, _) = await pbm.RunAsync(command.Split(' '), isStreaming: false, Cancellation);
                Assert.Contains("has not joined the cluster yet", text, StringComparison.Ordinal);
            }
        }

        Assert.Equal(2, (await Restarted.Client.GroupAsync("shop/web", Cancellation))!.State.DesiredCapacity);
        Assert.Contains("has not joined", string.Concat(await Restarted.Client.ReasonsAsync(Cancellation)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_old_copy_of_a_disk_is_refused_before_it_joins()
    {
        await Restarted.KillAsync(Cancellation);
        Restarted.CopyDisk();
        await Cluster.RestoreAsync(Cancellation);
        await SucceedsAsync(Restarted, "v1/registers/after-the-copy");

        await RestartBesidePausedNodeAsync(whileDown: Restarted.PutCopyBack);

        await Eventually.HoldsAsync(() => Restarted.State == NodeState.Ended);
        Assert.Contains("is an older copy", string.Concat(Restarted.LogTail(3)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_old_copy_is_refused_by_a_node_that_had_no_link_to_its_disk()
    {
        using var pbm = await PbmSocket.ConnectAsync(Home.Node("n1").Spec.PbmPort, Cancellation);
        await pbm.RunAsync(["fault", "cut", "--from", "n2", "--to", "n3"], isStreaming: false, Cancellation);
        await Eventually.HoldsAsync(async () => (await Member.Client.MembersAsync(Cancellation)).Unreachable.Count > 0);
        await Restarted.PauseAsync(Cancellation);
        Restarted.CopyDisk();
        await Restarted.ResumeAsync(Cancellation);

        // A position takes a moment to reach n2's file, so the first changes may still be from before the copy.
        var positions = new HashSet<string>(StringComparer.Ordinal);
        var identity = await File.ReadAllTextAsync(Path.Combine(Restarted.DataFolder, "identity"), Cancellation);
        await Eventually.HoldsAsync(
            async () =>
            {
                await SucceedsAsync(Restarted, "v1/registers/after-the-copy");
                var lines = await File.ReadAllLinesAsync(Path.Combine(Member.DataFolder, "disks"), Cancellation);
                positions.UnionWith(lines.Where(line => identity.Contains($"disk = {line.Split(' ')[0]}", StringComparison.Ordinal)));
                return positions.Count > 4;
            },
            "n2 follows the position of n3");
        await pbm.RunAsync(["fault", "heal"], isStreaming: false, Cancellation);

        await RestartBesidePausedNodeAsync(whileDown: Restarted.PutCopyBack);

        await Eventually.HoldsAsync(() => Restarted.State == NodeState.Ended);
        Assert.Contains("is an older copy", string.Concat(Restarted.LogTail(3)), StringComparison.Ordinal);
    }

    private static Task SucceedsAsync(NodeProcess node, string route) => Eventually.HoldsAsync(
        async () =>
        {
            var body = NodeHttp.Json(new { GroupId = "shop/web", Change = 1 });
            return (await NodeHttp.SendAsync(
                HttpMethod.Put, new Uri(node.Spec.Http, route), body, RealCluster.Deadline, Cancellation)).IsDone;
        },
        $"PUT /{route} succeeds on {node.Name}");

    private async Task RestartBesidePausedNodeAsync(Action whileDown)
    {
        await Home.Node("n1").PauseAsync(Cancellation);
        await Restarted.KillAsync(Cancellation);
        whileDown();
        Restarted.Start(Home.Spec, Home.Spec.Seeds());
    }
}
