namespace ActorDist.Management.Timelines;

/// <summary>
/// The facts of an event that programs read, so that its detail can be reworded. Each kind sets only its own.
/// </summary>
internal sealed record EventFields
{
    /// <summary>request-accepted: the scaling group.</summary>
    public string? Group { get; init; }

    /// <summary>request-accepted: the number of servers to add. It is negative for a removal.</summary>
    public int? Change { get; init; }

    /// <summary>request-accepted: whether the event holds only the start of the request ID or of the group.</summary>
    public bool? IsCutShort { get; init; }

    /// <summary>request-answered: executed, failed or unknown.</summary>
    public string? Outcome { get; init; }

    /// <summary>request-answered: whether the answering node ran the request in place of its owner.</summary>
    public bool? BypassedOwner { get; init; }

    /// <summary>request-answered: why the request can never succeed with this ID and body.</summary>
    public string? Rejection { get; init; }

    /// <summary>crash-suspected: whether the first symptom was a lost connection.</summary>
    public bool? LostConnection { get; init; }

    /// <summary>crash-decided: the members whose connections the port refused.</summary>
    public IReadOnlyList<string>? RefusedBy { get; init; }

    /// <summary>injected-fault, for a clock: its offset in milliseconds.</summary>
    public double? SkewMs { get; init; }

    /// <summary>replicas-changed: the epoch of the new replica set.</summary>
    public long? Epoch { get; init; }

    /// <summary>replicas-changed: the names of the replicas.</summary>
    public IReadOnlyList<string>? Replicas { get; init; }
}
