namespace ActorDist.Core.Consensus.Repair;

/// <summary>How a replica compares with its peers. Times are milliseconds on the replica's clock.</summary>
/// <param name="Peers">Empty outside the replica set and while that set changes.</param>
/// <param name="StartedAt">When the replica began to compare with these peers.</param>
/// <param name="Repaired">Registers that repair has changed on this replica since its start.</param>
internal sealed record RepairStatus(IReadOnlyList<RepairStatus.Peer> Peers, long StartedAt, long Repaired)
{
    /// <summary>A lower bound on the number of registers that differ from a peer.</summary>
    public long Backlog => Peers.Select(peer => peer.Backlog).DefaultIfEmpty().Max();

    /// <summary>A snapshot of a <see cref="PeerComparison"/>.</summary>
    public sealed record Peer(string Name, bool Answers, long? CompleteAt, long Backlog);
}
