namespace ActorDist.Cluster.Membership;

/// <summary>The handshake and heartbeat between a node that is not Up and its peers. It lets a replica vote before it has joined.</summary>
/// <param name="Node">The sender.</param>
/// <param name="IsAnswer">Whether it answers the receiver's greeting.</param>
/// <param name="IsVoting">Whether the sender's disk has passed the check for an old copy.</param>
/// <param name="Members">The addresses in the sender's Akka cluster. Empty until it has joined one.</param>
/// <param name="Reaches">The UIDs of the processes to which the sender has a link that works in both directions.</param>
internal sealed record Greeting(
    NodeDescription Node, bool IsAnswer, bool IsVoting, IReadOnlyList<string> Members, IReadOnlyList<long> Reaches)
    : NodeDirectory.IMessage;
