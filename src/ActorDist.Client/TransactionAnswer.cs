namespace ActorDist.Client;

/// <summary>How a transaction ended.</summary>
/// <param name="Succeeded">Whether all conditions held.</param>
/// <param name="Steps">The result of each step, in order.</param>
public sealed record TransactionAnswer(bool Succeeded, IReadOnlyList<StepAnswer> Steps)
{
    /// <summary>Whether an earlier call with the same name, or an earlier attempt of this call, had run the transaction.</summary>
    public bool IsReplay { get; init; }
}

/// <summary>The result of a step.</summary>
/// <param name="Register">The register.</param>
/// <param name="Value">The value after a get, increment or append. Null for other steps and absent registers.</param>
/// <param name="Version">Its version after the transaction, or 0 if it is absent.</param>
public sealed record StepAnswer(string Register, RegisterValue? Value, long Version);
