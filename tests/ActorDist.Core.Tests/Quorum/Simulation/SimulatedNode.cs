using ActorDist.Core.Quorum;
using ActorDist.Core.Quorum.Placing;

namespace ActorDist.Core.Tests.Quorum.Simulation;

/// <summary>A node of a <see cref="QuorumWorld"/>.</summary>
internal sealed class SimulatedNode(int number)
{
    public int Number { get; } = number;

    public MemoryQuorumStore Store { get; set; } = new();

    public QuorumReplica? Replica { get; set; }

    /// <summary>How often it has started.</summary>
    public int Life { get; set; }

    public bool IsSyncing { get; set; }

    /// <summary>Its current view of the replica set.</summary>
    public Placement? Placement { get; set; }

    /// <summary>The incarnation in which it was last asked to hand over.</summary>
    public int HandingOverIn { get; set; }

    /// <summary>Whether it stops being a replica when the current change ends.</summary>
    public bool IsLeaving { get; set; }

    /// <summary>Whether it was removed permanently, with its disk.</summary>
    public bool IsGone { get; set; }

    public long Skew { get; init; }

    /// <summary>The requests that it has not answered yet.</summary>
    public Dictionary<QuorumRequest, Action<QuorumOutcome?>> Waiting { get; } = new(ReferenceEqualityComparer.Instance);
}
