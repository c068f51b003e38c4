using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Membership.Evidence;
using ActorDist.Cluster.Registers.Rejoining;
using ActorDist.Cluster.Replicas;
using ActorDist.Core.Consensus.Bootstrap;
using ActorDist.Core.Lifecycle;
using Akka.Actor;
using Akka.Cluster;
using Member = Akka.Cluster.Member;

namespace ActorDist.Cluster.Lifecycle;

/// <summary>Collects a <see cref="NodeView"/> from Akka, the replica and the saved addresses.</summary>
/// <param name="Directory">The members' disks.</param>
/// <param name="Peers">The peers' last known addresses.</param>
/// <param name="Plain">The members that do not run ActorDist.</param>
/// <param name="ReadReplica">Returns the replica's state.</param>
internal sealed record NodeViewReader(NodeDirectory Directory, PeersFile Peers, PlainMembers Plain, Func<Standing> ReadReplica)
{
    public static NodeAddress AddressOf(Address address) => new(address.ToString());

    public static SeenMember Describe(Member member) => new(EvidenceActor.KeyOf(member.UniqueAddress), StatusOf(member));

    public NodeView Read(Akka.Cluster.Cluster cluster)
    {
        var state = cluster.State;
        var members = state.Members.ToDictionary(member => member.UniqueAddress, member => Describe(member) with
        {
            IsHeard = cluster.FailureDetector.IsAvailable(member.Address),
            RunsActorDist = cluster.IsParticipant(member, Directory),
            HasSeen = state.SeenBy.Contains(member.Address),
        });
        var others = Directory.Nodes.Where(node => new NodeAddress(node.Address) != AddressOf(cluster.SelfAddress));

        // A replica serves while it is still joining, so it can complete the majority.
        var heard = members.Where(member => member.Value is { IsStaying: true, IsHeard: true }).Select(member => member.Key);
        return new NodeView(Environment.TickCount64, ReadReplica(), StatusOf(cluster.SelfMember), [.. members.Values])
        {
            Announced = ReplicaNodes.ByDisk(others).ToDictionary(node => node.Key, node => new NodeAddress(node.Value.Address)),
            SavedPeers = [.. Peers.Of(cluster.SelfAddress).Select(AddressOf)],
            PlainMembers = [.. Plain.Addresses.Except([cluster.SelfAddress]).Select(AddressOf)],
            HearsMajority = ReplicaMembership.Get(cluster.System).Current?.IsMajority(heard) is true,
        };
    }

    private static AkkaStatus StatusOf(Member member) => member.Status switch
    {
        MemberStatus.Joining or MemberStatus.WeaklyUp => AkkaStatus.Joining,
        MemberStatus.Up => AkkaStatus.Up,
        MemberStatus.Leaving or MemberStatus.Exiting => AkkaStatus.Leaving,
        MemberStatus.Down => AkkaStatus.Down,
        _ => AkkaStatus.Removed,
    };
}
