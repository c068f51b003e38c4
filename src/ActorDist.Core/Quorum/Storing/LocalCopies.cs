using ActorDist.Core.Clocks;
using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum.Objects;
using ActorDist.Core.Quorum.Repairing;
using static ActorDist.Core.Quorum.QuorumProtocol;

namespace ActorDist.Core.Quorum.Storing;

/// <summary>
/// Reads and writes this replica's objects and hints. Each reply waits for the commit of the object's last change. Otherwise a crash could
/// undo a dot that peers have seen, and it would be reused for another write.
/// </summary>
internal sealed class LocalCopies(IQuorumPort port, QuorumReplicaOptions options, IQuorumStore store, HashForest trees)
{
    private readonly EpochLease _epochs = new(store, options.EpochLease);
    private readonly PersistentClock _clock = new(store, options);
    private readonly RecentWrites _recent = new(options.RememberedMints);

    /// <summary>Returns the local copy, merged with the hint if this replica is a fallback.</summary>
    public QuorumReply Read(Read read)
    {
        var own = store.Load(hintFor: null, read.Key, out var commit);
        var hint = Hint(read.StandsFor, read.Key, ref commit);
        if ((ModeFault(read.Key, own?.Object) ?? ModeFault(read.Key, hint?.Object)) is { } fault)
            return new QuorumReply(new Refused(read.Request, fault), 0);
        return new QuorumReply(new Holding(read.Request, VersionedObject.Merge(own?.Object, hint?.Object)), commit);
    }

    /// <summary>Assigns a dot to a write and stores it.</summary>
    public QuorumReply Mint(ReplicaId from, Mint mint, long wall)
    {
        var hintFor = NotSelf(mint.StandsFor);
        var own = store.Load(hintFor: null, mint.Key, out var commit);
        var hint = Hint(hintFor, mint.Key, ref commit);
        if ((ModeFault(mint.Key, own?.Object) ?? ModeFault(mint.Key, hint?.Object)) is { } fault)
            return new QuorumReply(new Refused(mint.Request, fault), 0);
        var held = VersionedObject.Merge(own?.Object, hint?.Object);
        if (held is not null && _recent.TryGet(from, mint.Request, out var known))
            return new QuorumReply(new Minted(mint.Request, held, known), commit);
        if (ClockFault(mint.Context.WrittenAt, held, wall) is { } skew)
            return new QuorumReply(new Refused(mint.Request, $"context: {skew}"), 0);
        if (hint is null && hintFor is not null && TooManyHints() is { } full)
            return new QuorumReply(new Refused(mint.Request, full), 0);

        var bucket = options.Buckets.Of(mint.Key);
        var record = hintFor is null ? own : hint;
        var isTimed = bucket.Mode == BucketMode.LastWriteWins;
        var (at, epoch) = isTimed ? Stamp(held, mint.Context, wall) : (default, EpochFor(record, held, mint.Context));
        var origin = new Origin(options.Self, epoch);
        var written = VersionedObject.Write(bucket.Mode, held, mint.Context, mint.Content, origin, at);
        if (ObjectLimits.Refusal(mint.Key, held, written, bucket) is { } refusal)
            return new QuorumReply(new Refused(mint.Request, refusal) { IsOverLimit = true }, 0);
        Dot? dot = isTimed ? null : new Dot(origin, written.Context.Clock[origin]);
        Invariant.Check(isTimed || dot?.Counter == (record?.Object.Context.Clock[origin] ?? 0) + 1, "each write gets the next dot");
        _recent.Add(from, mint.Request, dot);
        var saved = Save(hintFor, mint.Key, new QuorumRecord(epoch, written), record?.Object);

        // A timestamp is unique even if the object is not durable yet, so the local coordinator can replicate in parallel with this sync.
        var isEarly = isTimed && epoch == 0 && from == options.Self;
        return new QuorumReply(new Minted(mint.Request, written, dot) { IsEarly = isEarly }, isEarly ? _clock.Commit : saved);
    }

    /// <summary>Merges a received object into the local copy or a hint.</summary>
    public QuorumReply Store(Store message, long wall)
    {
        var hintFor = NotSelf(message.HintFor);
        var held = store.Load(hintFor, message.Key, out _)?.Object;
        var refusal = ModeFault(message.Key, message.Object) ?? ModeFault(message.Key, held);
        if (refusal is null && message.Object is LatestObject latest)
            refusal = ClockFault(latest.WrittenAt, held, wall);
        if (refusal is null && hintFor is not null && held is null)
            refusal = TooManyHints();
        return refusal is null
            ? new QuorumReply(new Stored(message.Request), Absorb(hintFor, message.Key, message.Object))
            : new QuorumReply(new Refused(message.Request, refusal), 0);
    }

    /// <summary>
    /// Checks an object that comes from another disk or a backup, and returns why it cannot be merged, or null. This may be its last copy,
    /// so clocks and limits never reject it. Its timestamp advances the clock only if it is plausible. Its mode rejects it only if
    /// the settings of the two nodes differ, which the operator can always correct.
    /// </summary>
    public string? AdmitStored(KeyedObject stored, long wall)
    {
        if (stored.Object is LatestObject latest)
            _ = _clock.Receive(latest.WrittenAt, wall);
        return stored.HasFormerMode ? null : ModeFault(stored.Key, stored.Object);
    }

    /// <summary>Prepares a stored object for another replica's <see cref="AdmitStored"/>.</summary>
    public KeyedObject ForTransfer(QuorumKey key, VersionedObject value) =>
        new(key, value) { HasFormerMode = value.Mode != options.Buckets.Of(key).Mode };

    /// <summary>Merges an already validated object, and returns the commit that makes it durable.</summary>
    public long Absorb(ReplicaId? hintFor, QuorumKey key, VersionedObject value)
    {
        var held = store.Load(hintFor, key, out var commit);
        if (held is null)
            return Save(hintFor, key, new QuorumRecord(Epoch: 0, value), before: null);
        var merged = VersionedObject.Merge(held.Object, value)!;
        if (ReferenceEquals(merged, held.Object))
            return commit;
        var epoch = merged.Mode == held.Object.Mode ? Trusted(held, merged.Context.Clock) : 0;
        return Save(hintFor, key, new QuorumRecord(epoch, merged), held.Object);
    }

    /// <summary>Removes an object, and returns the commit that makes the removal durable.</summary>
    public long Remove(ReplicaId? hintFor, QuorumKey key)
    {
        var held = store.Load(hintFor, key, out var commit);
        return held is null ? commit : Save(hintFor, key, record: null, held.Object);
    }

    /// <summary>
    /// The origin epoch for a write. A new epoch is taken if the stored counter may be too low: the record is missing, or another clock has
    /// later events of its epoch.
    /// </summary>
    private ulong EpochFor(QuorumRecord? record, VersionedObject? held, CausalContext context)
    {
        var epoch = record is null ? 0 : Trusted(record, context.Clock);
        if (epoch != 0 && held is not null)
            epoch = Trusted(record!, held.Context.Clock);
        if (epoch != 0)
            return epoch;

        // A client's context can name an epoch that was not taken yet, with a counter that would overflow.
        Origin next;
        do
            next = new Origin(options.Self, _epochs.Take());
        while (context.Clock[next] > 0 || held?.Context.Clock[next] > 0);
        return next.Epoch;
    }

    /// <summary>
    /// Returns a last-write-wins timestamp later than the versions being replaced. If one of them is ahead of the clock, the timestamp may
    /// not be unique, so a new epoch breaks ties.
    /// </summary>
    private (HybridTimestamp At, ulong Epoch) Stamp(VersionedObject? held, CausalContext context, long wall)
    {
        var replaced = HybridTimestamp.Max(context.WrittenAt, (held as LatestObject)?.WrittenAt ?? default);
        var now = _clock.Send(wall);
        return now > replaced ? (now, 0UL) : (replaced.Next(), _epochs.Take());
    }

    /// <summary>
    /// Rejects a timestamp that is too far ahead, unless it is at most 1 ms past the stored one, so that the key stays writable.
    /// </summary>
    private string? ClockFault(HybridTimestamp at, VersionedObject? held, long wall)
    {
        var fault = _clock.Receive(at, wall);
        return held is LatestObject stored && at.Milliseconds <= stored.WrittenAt.Milliseconds + 1 ? null : fault;
    }

    private ulong Trusted(QuorumRecord record, VectorClock seen)
    {
        var origin = new Origin(options.Self, record.Epoch);
        return seen[origin] > record.Object.Context.Clock[origin] ? 0 : record.Epoch;
    }

    private QuorumRecord? Hint(ReplicaId? hintFor, QuorumKey key, ref long commit)
    {
        if (NotSelf(hintFor) is not { } primary)
            return null;
        var hint = store.Load(primary, key, out var after);
        commit = Math.Max(commit, after);
        return hint;
    }

    private long Save(ReplicaId? hintFor, QuorumKey key, QuorumRecord? record, VersionedObject? before)
    {
        if (before is not null && record?.Object.Mode == before.Mode)
            Invariant.Check(record.Object.Compare(before) is Causality.After or Causality.Equal, "a replica never forgets a version");
        if (hintFor is null)
            trees.Changed(key, before?.Digest, record?.Object.Digest);
        else if (before is null && record is not null)
            port.Notice(QuorumNoticeKind.HintStored, key, hintFor.Value);
        return store.Save(hintFor, key, record);
    }

    private ReplicaId? NotSelf(ReplicaId? hintFor) => hintFor == options.Self ? null : hintFor;

    private string? TooManyHints()
    {
        var hints = store.Hints.Values.Sum();
        return hints >= options.MaxHints ? $"{hints} hints are kept for other replicas, the limit is {options.MaxHints}" : null;
    }

    private string? ModeFault(QuorumKey key, VersionedObject? value)
    {
        var mode = options.Buckets.Of(key).Mode;
        return value is null || value.Mode == mode
            ? null
            : $"{key} was written in mode {value.Mode}, but its bucket is of mode {mode}; "
                + $"set actordist.quorum.buckets.{key.Bucket}.mode to the original mode on every node";
    }
}
