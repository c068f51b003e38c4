using ActorDist.Client;
using ActorDist.Verification.Histories;

namespace ActorDist.Harness.Clients;

/// <summary>The result of a transaction.</summary>
/// <param name="Outcome">Ok, failed or unknown.</param>
/// <param name="Steps">The result of each step.</param>
internal sealed record TransactionReply(OperationOutcome Outcome, IReadOnlyList<StepAnswer> Steps)
{
    /// <summary>The error message, if the transaction did not complete.</summary>
    public string? Error { get; init; }

    /// <summary>Whether it was rejected because an earlier read is out of date.</summary>
    public bool IsOutdated { get; init; }

    /// <summary>The commit timestamp, if one was requested.</summary>
    public long? Timestamp { get; init; }
}
