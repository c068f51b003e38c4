using ActorDist.Core.Consensus;

namespace ActorDist.Core.Membership;

/// <summary>
/// Decides when a node with a hung disk gives up its duties. Heartbeats never touch the disk, so its peers would wait for it for ever.
/// All times are milliseconds on this node's monotonic clock.
/// </summary>
/// <remarks>
/// Only time in which a majority of the other replicas completes writes counts. So a stall of all disks stops no node, even if the disks
/// recover one after another, and a node that leaves never takes the majority with it.
/// </remarks>
internal sealed class DiskStallRule(ReplicaId self)
{
    /// <summary>It leaves the failover enough time to restart the node's shards within 30 s of the stall.</summary>
    public const long LeaveAfter = 10_000;

    /// <summary>How long a probe shows that a peer's disk works, counted from when it was sent.</summary>
    public const long ProbeLifetime = 3_000;

    private readonly Dictionary<ReplicaId, long> _answeredProbes = [];
    private long? _write;
    private long? _behindSince;

    /// <summary>Whether the same write was pending at the last two observations. The peers should then be probed.</summary>
    public bool IsStalled { get; private set; }

    /// <summary>A peer has synced a write for the probe that was sent at that time.</summary>
    public void PeerSynced(ReplicaId peer, long sentAt) => _answeredProbes[peer] = sentAt;

    /// <summary>Call it several times per <see cref="ProbeLifetime"/>. Returns whether the node must leave.</summary>
    /// <param name="pendingWrite">Identifies the oldest unfinished write, or null if there is none.</param>
    /// <param name="replicas">The replica set.</param>
    /// <param name="now">The time.</param>
    public bool MustLeave(long? pendingWrite, Configuration replicas, long now)
    {
        IsStalled = pendingWrite is not null && pendingWrite == _write;
        _write = pendingWrite;

        // After a sleep or a breakpoint, every probe is old. The count then starts again.
        if (!IsStalled || !DoOthersProgress(replicas, now))
        {
            _behindSince = null;
            return false;
        }

        _behindSince ??= now;
        return now - _behindSince >= LeaveAfter;
    }

    private bool DoOthersProgress(Configuration replicas, long now)
    {
        var votes = 0u;
        foreach (var (peer, sentAt) in _answeredProbes)
        {
            var index = replicas.IndexOf(peer);
            if (peer != self && index >= 0 && now - sentAt <= ProbeLifetime)
                votes |= 1u << index;
        }

        return replicas.IsMajority(votes);
    }
}
