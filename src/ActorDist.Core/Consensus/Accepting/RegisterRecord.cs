namespace ActorDist.Core.Consensus.Accepting;

/// <summary>An acceptor's stored record of one register. Immutable.</summary>
/// <param name="Promised">Lower ballots are refused.</param>
/// <param name="Accepted">The last accepted ballot, or <see cref="Ballot.None"/>.</param>
/// <param name="State">The accepted <see cref="StateMachines.RegisterState"/>, encoded.</param>
/// <param name="Chosen">The highest ballot that this replica knows to be chosen.</param>
/// <param name="ChosenState">The chosen state, encoded. Empty if it is the accepted state.</param>
internal sealed record RegisterRecord(
    Ballot Promised, Ballot Accepted, ReadOnlyMemory<byte> State, Ballot Chosen, ReadOnlyMemory<byte> ChosenState)
{
    /// <summary>A register that this acceptor has never heard of.</summary>
    public static RegisterRecord Empty { get; } = new(Ballot.None, Ballot.None, default, Ballot.None, default);

    /// <summary>The latest state that this replica knows to be chosen. Stale reads return it.</summary>
    public ReadOnlyMemory<byte> Committed => Chosen == Accepted ? State : ChosenState;
}
