using ActorDist.Verification.Histories;

namespace ActorDist.Verification.Linearizability;

/// <summary>
/// A small part of a history that cannot be explained, however the rest went: even if every other operation took effect at any time after
/// its call, or never, and whatever it replied. So the part is evidence by itself; a part without the writes that explain it were not.
/// </summary>
/// <param name="Key">The key it is about.</param>
/// <param name="Impossible">The operation whose return is the earliest event that no order of the operations gets past.</param>
/// <param name="Operations">The part, in the order of calls, <paramref name="Impossible"/> included.</param>
/// <param name="Forgotten">Operations on the key, called before the impossible reply, that the violation does not need.</param>
/// <param name="IsMinimal">
/// Whether each of the part is known to be needed: forget it, and there is an order that gets past the impossible reply. False where
/// the effort to find out was bounded.
/// </param>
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
