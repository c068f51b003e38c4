using ActorDist.Verification.Histories;

namespace ActorDist.Verification.Linearizability;

/// <summary>
/// A counterexample: a small part of a history that is not linearizable even if all other operations have unknown outcomes. Those
/// operations stay possible, so the violation is never an artefact of omitting a write.
/// </summary>
/// <param name="Key">The affected key.</param>
/// <param name="Impossible">The operation whose return is the earliest event that no linearization explains.</param>
/// <param name="Operations">The counterexample in call order, including <paramref name="Impossible"/>.</param>
/// <param name="Forgotten">The number of earlier operations on the key that the violation does not need.</param>
/// <param name="IsMinimal">Whether every listed operation is known to be necessary. False if minimization ran out of budget.</param>
/// <typeparam name="TInput">The model's requests.</typeparam>
/// <typeparam name="TOutput">The model's replies.</typeparam>
public sealed record Witness<TInput, TOutput>(
    string Key,
    Operation<TInput, TOutput> Impossible,
    IReadOnlyList<Operation<TInput, TOutput>> Operations,
    int Forgotten,
    bool IsMinimal)
{
    /// <summary>
    /// True if more than 100,000 operations on the key precede the impossible reply. The witness then lists only the last of them, and
    /// the violation may depend on earlier ones.
    /// </summary>
    public bool IsExcerpt { get; init; }
}
