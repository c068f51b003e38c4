using ActorDist.Management.Membership;
using Akka.Actor;
using Akka.Cluster;
using AkkaCluster = Akka.Cluster.Cluster;

namespace ActorDist.Management.Overview.Gossip;

/// <summary>Reads the <see cref="GossipLog"/> of this node or of another member.</summary>
internal sealed class GossipSurvey(ActorSystem system)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    private readonly AkkaCluster _cluster = AkkaCluster.Get(system);

    /// <summary>The members, and this node even if it has not joined.</summary>
    public IReadOnlyList<Member> Nodes =>
        [.. _cluster.State.Members.Prepend(_cluster.SelfMember).DistinctBy(member => member.Address)];

    /// <summary>Asks a node by its name or its host and port, or this node if the name is empty. Null if there is no answer.</summary>
    public async Task<GossipReport?> AskAsync(string name, long after, CancellationToken cancellation)
    {
        var node = name.Length == 0 ? _cluster.SelfMember : Nodes.FirstOrDefault(HasName);
        return node is null ? null : await AskAsync(node, after, cancellation);

        bool HasName(Member member) =>
            string.Equals(MemberNames.Of(member), name, StringComparison.Ordinal)
            || string.Equals(MemberNames.FromAddress(member.Address), name, StringComparison.Ordinal);
    }

    /// <summary>Null if the node is silent or has no log.</summary>
    public async Task<GossipReport?> AskAsync(Member node, long after, CancellationToken cancellation)
    {
        try
        {
            // Find the actor first. A member without it cannot deserialize the query, and would log an error.
            var log = await system.ActorSelection($"{node.Address}/user/{GossipLog.Name}").ResolveOne(Timeout, cancellation);
            return await log.Ask<GossipReport>(new GossipQuery(after), Timeout, cancellation);
        }
        catch (Exception e) when (e is ActorNotFoundException or AskTimeoutException)
        {
            return null;
        }
    }
}
