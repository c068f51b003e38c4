namespace ActorDist.Core.StateMachines.Acknowledgements;

/// <summary>One attempt of a call with an acknowledged key.</summary>
/// <param name="Number">The call's number.</param>
/// <param name="Progress">The newest report of its client that the sending node has seen.</param>
internal sealed record CallAttempt(long Number, ClientProgress Progress)
{
    public CallNumber Call => new(Progress.Client, Number);

    /// <summary>
    /// The horizon of all collected tombstones (<see cref="KeyHorizonStateMachine"/>), read together with the lookup of the idempotency
    /// record. 0 before a lookup.
    /// </summary>
    public long CollectedHorizon { get; init; }
}
