using ActorDist.Core.StateMachines;
using static ActorDist.Core.Consensus.RegisterProtocol;

namespace ActorDist.Core.Consensus.Proposing;

/// <summary>
/// A node's proposer. It owns the active rounds, a bounded cache of prepared registers, the ballot counter and the timers.
/// </summary>
internal sealed class Proposer(IReplicaPort port, ReplicaOptions options)
{
    private const int ReadsPerIncarnationBits = 40;

    /// <summary>The smoothing window of the average quorum latency, in rounds.</summary>
    private const int LatencyWindow = 8;

    private readonly Dictionary<RegisterKey, RegisterRound> _rounds = [];
    private readonly LinkedList<RegisterRound> _idle = [];
    private readonly PriorityQueue<RegisterRound, long> _timers = new();
    private long _idleBytes;
    private long _ballotCounter;
    private long _lastReadId = options.Incarnation << ReadsPerIncarnationBits;
    private uint _silent;
    private IReadOnlyCollection<ReplicaId> _slowReplicas = [];
    private uint _slow;
    private uint _lastWriteQuorum;
    private uint _readRotation;
    private double _averageLatency;

    /// <summary>When <see cref="Wake"/> is due; <see cref="long.MaxValue"/> when nothing waits.</summary>
    public long NextWake => _timers.TryPeek(out _, out var at) ? at : long.MaxValue;

    /// <summary>
    /// The retry timeout in milliseconds. It is at least twice the average quorum latency, because a retry invalidates replies to the
    /// earlier attempt.
    /// </summary>
    public long ReplyTimeout => Math.Max(options.ResendAfter, (long)(2 * _averageLatency));

    /// <summary>The members that answer, however slowly. A member is excluded from a timeout until its next message.</summary>
    public uint Live => ~_silent;

    /// <summary>The live members that are not slow. Only these are worth waiting for if a round can do without them.</summary>
    public uint Responsive => Live & ~_slow;

    /// <summary>The promises of registers that are not in memory.</summary>
    public KeptPromises KeptPromises { get; } = new(port, options);

    public IEnumerable<RoundStatus> Busy => _rounds.Values.Where(round => !round.IsIdle).Select(round => round.Status);

    public void Submit(RegisterRequest request, IStateMachine machine, bool isRead, long now)
    {
        if (!_rounds.TryGetValue(request.Key, out var round))
        {
            round = new RegisterRound(request.Key, machine, this, port, options);
            _rounds.Add(request.Key, round);
        }

        if (round.Waiting < options.MaxWaiting)
        {
            round.Add(new Pending(request, isRead), now);
        }
        else
        {
            var reason = $"{round.Waiting} operations wait for register '{request.Key}', which is the limit; try again";
            port.Complete(request, Outcome.Failed(reason));
        }

        Reschedule(round);
    }

    public void Receive(int member, Message message, long now)
    {
        _silent &= ~(1u << member);
        switch (message)
        {
            case Promise promise when Find(promise.Key) is { } round:
                round.OnPromise(member, promise, now);
                Reschedule(round);
                break;
            case Accepted accepted when Find(accepted.Key) is { } round:
                round.OnAccepted(member, accepted, now);
                Reschedule(round);
                break;
            case Refused refused:
                // Otherwise the next ballot would be refused too.
                _ballotCounter = Math.Max(_ballotCounter, refused.Promised.Counter);
                if (Find(refused.Key) is not { } refusedRound)
                    break;
                refusedRound.OnRefused(member, refused, now);
                Reschedule(refusedRound);
                break;
            case Sample sample when Find(sample.Key) is { } round:
                round.OnSample(member, sample, now);
                Reschedule(round);
                break;
            case ChosenSample sample when Find(sample.Key) is { } round:
                round.OnChosenSample(sample, now);
                Reschedule(round);
                break;
        }
    }

    public void Wake(long now)
    {
        while (_timers.TryPeek(out var round, out var at) && at <= now)
        {
            _timers.Dequeue();

            // The queue cannot remove an entry, so one that was replaced by an earlier timer is skipped here.
            if (at != round.TimerAt)
                continue;
            round.TimerAt = long.MaxValue;
            if (round.IsIdle)
                continue;
            if (round.WakeAt <= now)
                round.Wake(now);
            Reschedule(round);
        }
    }

    /// <summary>Discards the promises of the old configuration and restarts the active rounds.</summary>
    public void ConfigurationChanged(long now)
    {
        // These are bits by position, and the positions have changed.
        _silent = 0;
        _lastWriteQuorum = 0;
        Avoid(_slowReplicas);
        KeptPromises.InvalidateThrough(_ballotCounter);
        foreach (var round in _rounds.Values.ToArray())
        {
            round.Restart(now);
            Reschedule(round);
        }
    }

    /// <summary>
    /// Forgets a cached tombstone. A write that built on it would be refused, find the version floor in its place, and end as unknown.
    /// </summary>
    public void OnCollected(RegisterKey key)
    {
        if (Find(key) is { IsIdle: true } round)
            Remove(round);
    }

    /// <summary>Until the next call, rounds wait for these replicas only if they need them for a quorum.</summary>
    public void Avoid(IReadOnlyCollection<ReplicaId> slow)
    {
        _slowReplicas = slow;
        _slow = slow.Where(replica => replica != options.Self).Aggregate(0u, (members, replica) => members | BitOf(replica));
    }

    /// <summary>Records a quorum's response time in milliseconds.</summary>
    public void RecordLatency(long latency) => _averageLatency += (latency - _averageLatency) / LatencyWindow;

    /// <summary>A ballot never used before by this replica, above what is known to be promised.</summary>
    public Ballot NextBallot(Ballot promised)
    {
        _ballotCounter = Math.Max(_ballotCounter, promised.Counter) + 1;
        return new Ballot(_ballotCounter, options.Self, options.Incarnation);
    }

    /// <summary>Reserves a ballot that an acceptor promises along with accepting.</summary>
    public void Reserve(Ballot ballot) => _ballotCounter = Math.Max(_ballotCounter, ballot.Counter);

    /// <summary>A read ID that is unique across restarts, so that a reply from before a crash cannot satisfy a later read.</summary>
    public long NextReadId() => ++_lastReadId;

    /// <summary>Excludes members that timed out from <see cref="Responsive"/> until they respond again.</summary>
    public void MarkSilent(uint members) => _silent |= members;

    /// <summary>A minimal read quorum: this replica, then responsive members in rotation to spread the load.</summary>
    public uint ReadTargets() => Quorum(++_readRotation, [Responsive, uint.MaxValue]);

    /// <summary>Records the quorum that answered the last accept first.</summary>
    public void RecordWriteQuorum(uint members) => _lastWriteQuorum = members;

    /// <summary>
    /// A minimal write quorum: this replica, the replica that forwarded the request and must wake for the reply anyway, then the last
    /// round's fastest members. A dead or slow member delays only one round, until the others receive the accept.
    /// </summary>
    public uint WriteTargets(ReplicaId? forwardedBy)
    {
        var forwarder = forwardedBy is { } replica ? BitOf(replica) : 0;
        return Quorum(firstMember: 0, [forwarder, _lastWriteQuorum, uint.MaxValue]);
    }

    /// <summary>Builds a quorum from this replica and the candidate sets, in order of preference.</summary>
    private uint Quorum(uint firstMember, ReadOnlySpan<uint> candidateSets)
    {
        var configuration = port.Configuration;
        var count = configuration.Members.Length;
        var targets = BitOf(options.Self);
        foreach (var candidates in candidateSets)
        {
            for (var i = 0; i < count && !options.Quorums.IsQuorum(configuration, targets); i++)
            {
                var member = (int)((firstMember + i) % count);
                targets |= candidates & (1u << member);
            }
        }

        return targets;
    }

    private uint BitOf(ReplicaId replica) => port.Configuration.BitOf(replica);

    private RegisterRound? Find(RegisterKey key) => _rounds.GetValueOrDefault(key);

    /// <summary>Updates a round's timer after a step, and caches or evicts the round if it is idle.</summary>
    private void Reschedule(RegisterRound round)
    {
        if (round.WakeAt < round.TimerAt)
        {
            round.TimerAt = round.WakeAt;
            _timers.Enqueue(round, round.WakeAt);
        }

        if (!round.IsIdle)
        {
            RemoveFromIdleCache(round);
            return;
        }

        if (!round.IsPrepared)
        {
            Remove(round);
            return;
        }

        round.IdleNode ??= new LinkedListNode<RegisterRound>(round);
        if (round.IdleNode.List is null)
        {
            _idle.AddLast(round.IdleNode);
            round.IdleBytes = round.PreparedBytes;
            _idleBytes += round.IdleBytes;
        }

        while (_idle.Count > options.PreparedRegisters || _idleBytes > options.PreparedBytes)
            Remove(_idle.First!.Value);
    }

    private void Remove(RegisterRound round)
    {
        _rounds.Remove(round.Key);
        RemoveFromIdleCache(round);
    }

    private void RemoveFromIdleCache(RegisterRound round)
    {
        if (round.IdleNode is not { List: not null } node)
            return;
        _idle.Remove(node);
        _idleBytes -= round.IdleBytes;
    }
}
