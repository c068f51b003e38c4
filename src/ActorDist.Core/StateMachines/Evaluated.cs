namespace ActorDist.Core.StateMachines;

/// <summary>Result of <see cref="StateEvaluation.Apply"/>.</summary>
/// <param name="Kind">The kind of result.</param>
/// <param name="Version">Version of the register right after the command took effect.</param>
/// <param name="Reply">The state machine's answer; empty when settled or forgotten.</param>
internal readonly record struct Evaluated(Evaluation Kind, long Version, ReadOnlyMemory<byte> Reply)
{
    /// <inheritdoc cref="Transition.Sequels"/>
    internal int? Sequels { get; init; }
}
