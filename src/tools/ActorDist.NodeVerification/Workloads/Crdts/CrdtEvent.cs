using ActorDist.Verification.Histories;

namespace ActorDist.NodeVerification.Workloads.Crdts;

/// <summary>An update or a read of one CRDT, as its client saw it.</summary>
/// <param name="Node">The index of the node that served it.</param>
/// <param name="Level">local, majority or all. A read after the replicas have converged has <see cref="Final"/>.</param>
/// <param name="Call">When it was sent.</param>
/// <param name="Update">Null for a read.</param>
internal sealed record CrdtEvent(int Node, string Level, long Call, CrdtUpdate? Update = null)
{
    public const string Final = "final";

    /// <summary>When it was acknowledged. An update with an unknown outcome can take effect at any later time.</summary>
    public long Return { get; set; } = long.MaxValue;

    public OperationOutcome Outcome { get; set; } = OperationOutcome.Unknown;
}

/// <summary>An update and its meaning. A value is modelled as a set of facts, such as "the set has x" or "the key k has the value 7".</summary>
/// <param name="Body">The request.</param>
/// <param name="Adds">The facts that it adds. For a counter, its name.</param>
internal sealed record CrdtUpdate(object Body, params string[] Adds)
{
    /// <summary>The facts of other updates that it removes.</summary>
    public Func<string, bool> Removes { get; init; } = _ => false;

    /// <summary>The change of a counter.</summary>
    public long? Amount { get; init; }

    /// <summary>Whether the node may reject it because of its state.</summary>
    public bool HasPrecondition { get; init; }
}
