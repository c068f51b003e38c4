using ActorDist.Core.Clocks;

namespace ActorDist.Core.Quorum.Storing;

/// <summary>The hybrid clock of a replica, with its high-water mark in the store.</summary>
internal sealed class PersistentClock(IQuorumStore store, QuorumReplicaOptions options)
{
    private HybridLogicalClock _clock = HybridLogicalClock.Start(store.Meta.ClockCeiling, options.MaxClockSkew, options.ClockLease);

    /// <summary>The commit of the latest ceiling. Once it is durable, a crash cannot cause a timestamp to be reused.</summary>
    public long Commit { get; private set; }

    /// <summary>Timestamps a write.</summary>
    public HybridTimestamp Send(long wall)
    {
        ResetIfFarAhead(wall);
        return Take(_clock.Send(wall));
    }

    /// <summary>Advances the clock to a received timestamp. Returns an error message if it is too far ahead.</summary>
    public string? Receive(HybridTimestamp sent, long wall)
    {
        ResetIfFarAhead(wall);
        if (sent <= _clock.Last)
            return null;
        if (_clock.Receive(sent, wall) is not { } reading)
        {
            return $"the time {sent.Milliseconds} ms is {sent.Milliseconds - wall} ms ahead of this node's clock; the limit is "
                + $"{_clock.MaxSkew} ms: check the nodes' clocks";
        }

        Take(reading);
        return null;
    }

    /// <summary>
    /// Resets the clock if it leads the wall clock by more than skew and restarts can explain, which means that the wall clock was set
    /// back. Otherwise other replicas would reject every timestamp until it caught up. The order per key is kept, because a write is always
    /// stamped after the version that it replaces.
    /// </summary>
    private void ResetIfFarAhead(long wall)
    {
        if (_clock.Last.Milliseconds - wall > options.MaxClockSkew + 2 * options.ClockLease)
            _clock = HybridLogicalClock.Start(ceiling: default, options.MaxClockSkew, options.ClockLease);
    }

    private HybridTimestamp Take(HybridReading reading)
    {
        _clock = reading.Clock;
        if (reading.RaisesCeiling)
            Commit = store.SaveMeta(store.Meta with { ClockCeiling = _clock.Ceiling });
        return reading.Timestamp;
    }
}
