using ActorDist.Core.Consensus.Accepting;

namespace ActorDist.Core.Consensus.Proposing;

/// <summary>
/// Recovers a prepared ballot from the local acceptor's record, so that a write takes one round trip even if the register is not cached.
/// Accepting a ballot also promises the next one, and the local acceptor handles its proposer's messages in the step that sends them. If
/// the record holds exactly that promise, the next ballot is unused. A quorum has promised it, unless the accept was abandoned or the
/// configuration changed.
/// </summary>
internal sealed class KeptPromises(IReplicaPort port, ReplicaOptions options)
{
    private long _invalidThrough;

    /// <summary>Returns the record if its state is certainly chosen and a quorum has promised its next ballot. Otherwise null.</summary>
    /// <param name="key">A register with no accept under way here.</param>
    public RegisterRecord? Find(RegisterKey key)
    {
        // Recover no ballot during a reconfiguration. The state copy may have written the record without an accept, so it proves no
        // promise.
        if (port.Configuration.IsJoint)
            return null;
        var record = port.Peek(key);
        var accepted = record.Accepted;
        var isOwn = accepted.Replica == options.Self && accepted.Incarnation == options.Incarnation;
        var isOfThisConfiguration = accepted.Counter > _invalidThrough;
        var isNextBallotUnused = record.Promised == accepted.Next();
        return isOwn && isOfThisConfiguration && isNextBallotUnused ? record : null;
    }

    /// <summary>Marks an accept as abandoned by raising the promise, so that the record no longer counts as prepared.</summary>
    public void Abandon(RegisterKey key)
    {
        if (Find(key) is { } record)
            port.Promise(key, record.Promised.Next());
    }

    /// <summary>Invalidates ballots up to this counter, which were promised under an older configuration.</summary>
    public void InvalidateThrough(long counter) => _invalidThrough = counter;
}
