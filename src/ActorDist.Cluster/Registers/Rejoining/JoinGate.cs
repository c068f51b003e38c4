using ActorDist.Cluster.Membership;
using Akka.Actor;
using Akka.Cluster;
using static ActorDist.Cluster.Registers.Rejoining.RejoiningProtocol;

namespace ActorDist.Cluster.Registers.Rejoining;

/// <summary>
/// Keeps a restarted node out of a serving cluster until every member has answered it. Akka admits a node that reaches any one member.
/// Behind a broken link, it would take shards that some members cannot reach, and be downed again after every restart.
/// </summary>
internal sealed class JoinGate(Akka.Cluster.Cluster cluster, NodeDirectory directory)
{
    /// <summary>The milliseconds for which an answer counts as proof of a working link. A waiting node asks every 500 ms.</summary>
    private const long AnswerLifetime = 1_000;

    private readonly Dictionary<Address, long> _answered = [];
    private readonly Dictionary<Address, IReadOnlyList<Address>> _required = [];
    private long? _servingHeardAt;

    /// <summary>The members to ask. This node may not have known them before its restart.</summary>
    public IEnumerable<Address> Peers => cluster.State.Members.IsEmpty ? _required.Values.SelectMany(members => members) : [];

    /// <summary>Adds the members that a newcomer must reach. A cluster without a connected replica majority needs any newcomer.</summary>
    public Here WithMembers(Here here, long now)
    {
        var replicas = ReplicaMembership.Get(cluster.System);
        // A replica serves while it is still joining, so it can complete the majority.
        var heard = cluster.State.Members
            .Where(member => member.Status is MemberStatus.Up or MemberStatus.WeaklyUp or MemberStatus.Joining)
            .Where(member => cluster.FailureDetector.IsAvailable(member.Address))
            .Where(member => cluster.IsParticipant(member, directory)).Select(member => member.UniqueAddress).ToList();
        // A node that has just joined cannot count the replicas yet, so it relies on the members that let it in.
        var isServing = replicas.Current?.IsMajority(heard) == true || now - _servingHeardAt <= ActorDist.Core.Consensus.Returning.Rejoining.Fresh;
        return replicas.ResolvesPartitions && isServing
            ? here with { MustReach = heard.ConvertAll(member => member.Address) }
            : here;
    }

    /// <summary>Only an answer shows that a link works in both directions.</summary>
    public void Hear(Address sender, Here here, long now)
    {
        _required[sender] = here.MustReach;
        if (here.MustReach.Count > 0 && cluster.State.Members.IsEmpty)
            _servingHeardAt = now;
        if (!here.WantsAnswer)
            _answered[sender] = now;
    }

    /// <summary>Describes the connections that are still missing before this node may join through the member, or returns null.</summary>
    public string? Waits(Address through, long now) => _required.GetValueOrDefault(through, [])
        .Where(member => !member.Equals(cluster.SelfAddress))
        .Where(member => !_answered.TryGetValue(member, out var at) || now - at > AnswerLifetime)
        .Select(member => $"{member.Host}:{member.Port}").ToList() is [_, ..] silent
        ? $"a connection to {string.Join(", ", silent)}, because a node must reach every member before it joins"
        : null;
}
