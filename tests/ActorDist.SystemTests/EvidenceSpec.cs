using System.Net;
using System.Net.Sockets;
using ActorDist.Harness.Processes;
using Xunit;

namespace ActorDist.SystemTests;

/// <summary>Crash detection in two misleading cases: another process takes the dead node's port, and a member is only paused.</summary>
[FullTier]
public sealed class EvidenceSpec(RealCluster cluster) : SystemSpec(cluster)
{
    [Fact]
    public async Task Should_fail_over_although_another_process_listens_on_the_dead_nodes_port()
    {
        var victim = Cluster.Others(await Cluster.OldestAsync(Cancellation))[^1];
        var survivors = Cluster.Others(victim);
        var uid = await UidAsync(victim, survivors[0]);

        await victim.KillAsync(Cancellation);
        using var stranger = new TcpListener(IPAddress.Loopback, victim.Spec.Port);
        stranger.Start();

        await Cluster.DownedOnEvidenceAsync(victim, uid, survivors, Cancellation);
        await Cluster.MembersBecomeAsync(survivors, survivors, Cancellation);
    }

    [Fact]
    public async Task Should_tell_a_paused_member_from_a_killed_one()
    {
        var others = Cluster.Others(await Cluster.OldestAsync(Cancellation));
        var (paused, victim) = (others[^1], others[^2]);
        var witnesses = Cluster.Others(paused, victim);
        var (pausedUid, victimUid) = (await UidAsync(paused, witnesses[0]), await UidAsync(victim, witnesses[0]));

        await paused.PauseAsync(Cancellation);
        await victim.KillAsync(Cancellation);
        await Cluster.DownedOnEvidenceAsync(victim, victimUid, witnesses, Cancellation);
        await paused.ResumeAsync(Cancellation);

        await Cluster.MembersBecomeAsync(Cluster.Others(victim), Cluster.Others(victim), Cancellation);
        foreach (var witness in witnesses)
        {
            Assert.False((await witness.Client.PhiAsync(Cancellation)).Of(paused.Name, pausedUid) is { IsDecided: true });
        }

        Assert.Equal(pausedUid, await UidAsync(paused, witnesses[0]));
    }

    private static async Task<string> UidAsync(NodeProcess node, NodeProcess witness) =>
        (await witness.Client.MembersAsync(Cancellation)).Member(node.Name)!.NodeUid;
}
