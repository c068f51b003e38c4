using ActorDist.Core.Consensus;

namespace ActorDist.Core.Quorum.Repairing;

/// <summary>The initiator's state of an anti-entropy exchange.</summary>
internal sealed class Exchange(ReplicaId peer, long first)
{
    /// <summary>The sequence number taken when the exchange started.</summary>
    public long First => first;

    /// <summary>Whether any of the peer's objects was skipped or rejected.</summary>
    public bool HasLeftSome { get; set; }

    /// <summary>The number of the pending request. Replies to earlier requests are ignored.</summary>
    public long Number { get; set; }

    /// <summary>The pending request.</summary>
    public QuorumProtocol.Message? Question { get; set; }

    /// <summary>When to resend the pending request.</summary>
    public long AsksAgainAt { get; set; }

    public ReplicaId Peer { get; } = peer;

    /// <summary>Branches that differ and are not looked into yet.</summary>
    public Queue<int> Branches { get; } = new();

    /// <summary>Leaves that differ and are not looked into yet.</summary>
    public Queue<int> Leaves { get; } = new();

    /// <summary>The first leaf of the range being compared.</summary>
    public int Leaf { get; set; } = -1;

    /// <summary>The last leaf of the range being compared.</summary>
    public int LastLeaf { get; set; } = -1;

    /// <summary>The exclusive start key of the current page.</summary>
    public QuorumKey? After { get; set; }

    /// <summary>The last key of the current page, or null on the range's final page.</summary>
    public QuorumKey? Through { get; set; }

    /// <summary>When the exchange times out.</summary>
    public long GivesUpAt { get; set; }
}
