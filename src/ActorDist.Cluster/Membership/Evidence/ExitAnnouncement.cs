using Akka;
using Akka.Actor;
using Akka.Cluster;

namespace ActorDist.Cluster.Membership.Evidence;

/// <summary>
/// Tells the members when this node has finished leaving, so that they do not take the end of its process for a crash. The Exiting status
/// alone does not show that, because a member may crash while it hands over its singletons.
/// </summary>
internal sealed class ExitAnnouncement(Akka.Cluster.Cluster cluster, NodeDirectory directory)
{
    private IReadOnlyList<Address> _peers = [];

    /// <summary>Adds the announcement to the coordinated shutdown.</summary>
    public void Register()
    {
        // Akka forgets the members during the second phase, so they are selected in the first.
        var shutdown = CoordinatedShutdown.Get(cluster.System);
        shutdown.AddTask(CoordinatedShutdown.PhaseClusterExiting, "select-actordist-peers", SelectPeersAsync);
        shutdown.AddTask(CoordinatedShutdown.PhaseClusterExitingDone, "announce-actordist-exit", AnnounceAsync);
    }

    private Task<Done> SelectPeersAsync()
    {
        var isDowned = cluster.IsTerminated || cluster.SelfMember.Status is MemberStatus.Down or MemberStatus.Removed;
        if (isDowned)
            return Task.FromResult(Done.Instance);

        // Skip peers that may be gone, because a connection attempt would delay the shutdown.
        var state = cluster.State;
        _peers =
        [
            .. state.Members.Except(state.Unreachable)
                .Where(member => member.Status is MemberStatus.Up or MemberStatus.Leaving)
                .Where(member => cluster.IsParticipant(member, directory))
                .Select(member => member.Address)
                .Where(address => !address.Equals(cluster.SelfAddress)),
        ];
        return Task.FromResult(Done.Instance);
    }

    private Task<Done> AnnounceAsync()
    {
        var announcement = new EvidenceMessages.HereIAm(EvidenceActor.KeyOf(cluster.SelfUniqueAddress), Round: 0) { HasExited = true };
        foreach (var peer in _peers)
            cluster.System.ActorSelection(new RootActorPath(peer) / "user" / EvidenceActor.Name).Tell(announcement, ActorRefs.NoSender);
        return Task.FromResult(Done.Instance);
    }
}
