namespace ActorDist.Core.Consensus;

/// <summary>
/// Finds in this replica's own record of a register that the next ballot is promised, so that a change takes one round however many registers
/// there are. Whoever accepts a ballot promises the next, and the own acceptor hears every prepare and accept of its proposer within the step that
/// sends it. So a record that still holds just that promise shows a ballot that is unused; and a quorum has promised it, unless the accept
/// was given up or the configuration has changed since.
/// </summary>
internal sealed class KeptPromises(IReplicaPort port, ReplicaOptions options)
{
    private long _void;

    /// <summary>The record whose accepted state is chosen and whose promise a quorum has given; null where that is not certain.</summary>
    /// <param name="key">A register with no accept under way here.</param>
    public RegisterRecord? Find(RegisterKey key)
    {
        // A replica that copies has records which it did not accept itself.
        if (port.Configuration.IsJoint)
            return null;
        var record = port.Peek(key);
        var accepted = record.Accepted;
        var isOwn = accepted.Replica == options.Self && accepted.Incarnation == options.Incarnation;
        return isOwn && accepted.Counter > _void && record.Promised == accepted.Next() ? record : null;
    }

    /// <summary>Nobody waits any more for a quorum to accept: a higher promise keeps the record from being found.</summary>
    public void GiveUp(RegisterKey key)
    {
        if (Find(key) is { } record)
            port.Promise(key, record.Promised.Next());
    }

    /// <summary>The ballots up to this counter were promised by quorums of another configuration.</summary>
    public void Void(long counter) => _void = counter;
}
