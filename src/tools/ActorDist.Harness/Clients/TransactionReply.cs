using ActorDist.Verification.Histories;

namespace ActorDist.Harness.Clients;

/// <summary>The result of a transaction.</summary>
/// <param name="Outcome">Ok, failed or unknown.</param>
/// <param name="Succeeded">Whether its conditions held.</param>
/// <param name="Responses">The result of each step.</param>
internal sealed record TransactionReply(OperationOutcome Outcome, bool Succeeded, IReadOnlyList<FoundRegister> Responses)
{
    /// <summary>The error message, if the transaction did not complete.</summary>
    public string? Error { get; init; }

    /// <summary>Whether it was rejected because an earlier read is out of date.</summary>
    public bool IsOutdated { get; init; }

    /// <summary>The commit timestamp, if one was requested.</summary>
    public long? Timestamp { get; init; }
}

/// <summary>A step's result. The version is the one after the transaction, or 0 if the register is absent.</summary>
internal sealed record FoundRegister(string Key, bool Exists, string? Value = null, long Version = 0);
