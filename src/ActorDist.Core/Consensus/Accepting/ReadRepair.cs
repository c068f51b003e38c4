namespace ActorDist.Core.Consensus.Accepting;

/// <summary>
/// Starts a quorum read after a stale read of a state that was not confirmed recently, so that the next stale read is current. A missed
/// accept or chosen notice is not resent.
/// </summary>
internal sealed class ReadRepair(IReplicaPort port, Acceptor acceptor, IAcceptorStore store, ReplicaOptions options) : IInternalClient
{
    /// <summary>The rate limit: distinct registers per period, and the period in milliseconds.</summary>
    private const int MaxPerPeriod = 100, Period = 1000;

    private readonly HashSet<RegisterKey> _asked = [];
    private long _periodEnds = long.MinValue;

    /// <summary>
    /// Whether read repair may run. It may not on a node that is not a replica, or during a reconfiguration, which copies the registers
    /// anyway.
    /// </summary>
    private bool MayRepair => !port.Configuration.IsJoint && port.Configuration.IndexOf(options.Self) >= 0 && !store.IsFull;

    /// <summary>Starts a repair if a stale read needs one.</summary>
    /// <param name="key">The register.</param>
    /// <param name="returned">The ballot of the state that the read returned.</param>
    /// <param name="mark">The latest ballot known to be chosen.</param>
    public void OnStaleRead(RegisterKey key, Ballot returned, ChosenMark mark)
    {
        var now = port.Now;
        if (options.RepairAfter is not { } repairAfter)
            return;
        var wasConfirmedRecently = mark != default && mark.Ballot == returned && now - mark.At < repairAfter;
        if (wasConfirmedRecently)
            return;

        if (now >= _periodEnds)
        {
            _asked.Clear();
            _periodEnds = now + Period;
        }

        if (_asked.Count < MaxPerPeriod && MayRepair && _asked.Add(key))
            port.Submit(new RegisterRequest(key, RequestPurpose.Inspect, Command: null, now + Period, this));
    }

    /// <summary>Applies the chosen state as a late accept, so a higher promise or the floor can still refuse it.</summary>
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
