using ActorDist.Harness.Clients;
using ActorDist.Harness.Requests;

namespace ActorDist.Lab.Demo;

/// <summary>The observations that the demo's verdict is based on.</summary>
internal sealed record DemoEvidence
{
    /// <summary>The requests that were sent.</summary>
    public required IReadOnlyList<ScalingRequest> Requests { get; init; }

    /// <summary>The IDs that some node acknowledged.</summary>
    public required IReadOnlyCollection<string> Acknowledged { get; init; }

    /// <summary>The groups' real sizes and the cloud's ledger, compared with the requests.</summary>
    public required AuditResult Audit { get; init; }

    /// <summary>The requests whose records survived. Without its record, an ID could execute again.</summary>
    public required IReadOnlyList<ScalingRequest> Recorded { get; init; }

    /// <summary>Requests that the kill interrupted after their group had applied them, and that a retry then completed.</summary>
    public required int Interrupted { get; init; }

    /// <summary>Descriptions of replies that were invalid or contradicted an earlier reply. Each includes the request ID.</summary>
    public required IReadOnlyList<string> WrongAnswers { get; init; }

    /// <summary>How many acknowledged IDs were submitted once more to compare the answers.</summary>
    public required int Repeated { get; init; }

    /// <summary>Whether the killed process was seen to be gone.</summary>
    public required bool KillObserved { get; init; }

    /// <summary>How many shards lived on the killed node.</summary>
    public required int ShardsOfVictim { get; init; }

    /// <summary>How many requests were acknowledged between the kill and the moment when every shard answered again.</summary>
    public required int AcknowledgedDuringOutage { get; init; }

    /// <summary>The time from the kill until every shard answered again, or null if that was not observed.</summary>
    public required TimeSpan? Takeover { get; init; }

    /// <summary>The result of checking each group against the cloud's ledger.</summary>
    public required IReadOnlyList<GroupLedger> Groups { get; init; }
}
