namespace ActorDist.Core.Consensus;

/// <summary>
/// Has a quorum read a register after a stale read that rested on nothing recent, so that the next one is current: a replica that missed the last change of a
/// register, or the word that it is chosen, is never told again.
/// </summary>
internal sealed class ReadRepair(IReplicaPort port, Acceptor acceptor, IAcceptorStore store, ReplicaOptions options) : IInternalClient
{
    /// <summary>So many registers are asked for within so many milliseconds, each once.</summary>
    private const int AtMost = 100, Period = 1000;

    private readonly HashSet<RegisterKey> _asked = [];
    private long _periodEnds = long.MinValue;

    /// <summary>A replica that copies gets its registers that way, and a node that is none keeps none.</summary>
    private bool MayRepair => !port.Configuration.IsJoint && port.Configuration.IndexOf(options.Self) >= 0 && !store.IsFull;

    /// <summary>A stale read was answered.</summary>
    /// <param name="key">The register.</param>
    /// <param name="shown">Ballot of the state that it showed.</param>
    /// <param name="mark">What was last learned about the register.</param>
    public void After(RegisterKey key, Ballot shown, ChosenMark mark)
    {
        var now = port.Now;
        if (options.RepairAfter is not { } lasts || mark != default && mark.Ballot == shown && now - mark.At < lasts)
            return;
        if (now >= _periodEnds)
        {
            _asked.Clear();
            _periodEnds = now + Period;
        }

        if (_asked.Count < AtMost && MayRepair && _asked.Add(key))
            port.Submit(new RegisterRequest(key, RequestPurpose.Inspect, Command: null, now + Period, this));
    }

    /// <summary>What is chosen is taken as its proposer's accept, come late: a promise or the floor refuses it as it would that one.</summary>
    public void Completed(RegisterRequest request, in Outcome outcome)
    {
        if (outcome is not { Kind: OutcomeKind.Done, State: { } state } || !MayRepair)
            return;
        if (outcome.Ballot == Ballot.None)
            port.Chosen(request.Key, Ballot.None, isNew: false);
        else
            acceptor.Accept(new RegisterProtocol.Accept(request.Key, outcome.Ballot, state.Encode(), Ballot.None));
    }
}
