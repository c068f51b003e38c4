using ActorDist.Verification.Histories;

namespace ActorDist.Harness.Clients;

/// <summary>The result of a put or delete.</summary>
/// <param name="Outcome">Succeeded, definitely failed, or unknown.</param>
/// <param name="Dot">The write's ID, such as n1:3.</param>
/// <param name="Error">The error, if any.</param>
internal sealed record QuorumWrite(OperationOutcome Outcome, string? Dot, string? Error)
{
    /// <summary>The session token for the next request to this key, or null without a session.</summary>
    public string? Session { get; init; }

    /// <summary>Whether it was acknowledged.</summary>
    public bool IsDone => Outcome == OperationOutcome.Ok;

    /// <summary>Whether the write definitely had no effect.</summary>
    public bool IsRefused => Outcome == OperationOutcome.Failed;
}

/// <summary>The result of a get.</summary>
/// <param name="IsAnswered">Whether it was answered.</param>
/// <param name="Values">The siblings. Empty if the key was not found.</param>
/// <param name="Context">The context for replacing these values.</param>
/// <param name="Clock">The object's vector clock as text.</param>
/// <param name="Error">Why it was not answered.</param>
internal sealed record QuorumRead(bool IsAnswered, IReadOnlyList<string> Values, string? Context, string? Clock, string? Error)
{
    /// <summary>The write's timestamp on its coordinator's clock. Only set in last-write-wins buckets.</summary>
    public string? WrittenAt { get; init; }

    /// <summary>The session token for the next request to this key, or null without a session.</summary>
    public string? Session { get; init; }
}
