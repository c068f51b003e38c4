namespace ActorDist.Core.Consensus.Accepting;

/// <summary>
/// The chosen states that the latest accepts replaced, for registers whose records do not store them. Under continuous writes a quorum may
/// never agree on an accepted state. A read then takes one of these, instead of interrupting the writer.
/// </summary>
internal sealed class ReplacedStates
{
    /// <summary>A busy register returns with its next accept, so forgetting all states at once is harmless.</summary>
    private const int Capacity = 128;

    private readonly Dictionary<RegisterKey, (Ballot Ballot, ReadOnlyMemory<byte> State)> _states = [];

    /// <summary>Returns <see cref="Ballot.None"/> if no state is known.</summary>
    public (Ballot Ballot, ReadOnlyMemory<byte> State) Find(RegisterKey key) => _states.GetValueOrDefault(key);

    public void Add(RegisterKey key, Ballot chosen, ReadOnlyMemory<byte> state)
    {
        if (_states.Count >= Capacity)
            _states.Clear();
        _states[key] = (chosen, state);
    }
}
