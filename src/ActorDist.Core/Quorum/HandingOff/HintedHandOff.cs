using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum.Repairing;
using ActorDist.Core.Quorum.Storing;
using static ActorDist.Core.Quorum.QuorumProtocol;

namespace ActorDist.Core.Quorum.HandingOff;

/// <summary>
/// Delivers hints to their primaries, one batch at a time per primary. A hint is deleted only if the primary has stored it durably and it
/// has not changed since it was sent. Hints for a removed replica are reassigned to the current primaries.
/// </summary>
internal sealed class HintedHandOff(
    IQuorumPort port, QuorumReplicaOptions options, IQuorumStore store, LocalCopies copies, ForestBuilder builder)
{
    private const int MaxAttempts = 30;

    private readonly Dictionary<ReplicaId, HintBatch> _underWay = [];
    private readonly Dictionary<ReplicaId, QuorumKey> _cursors = [];
    private readonly Dictionary<ReplicaId, long> _passes = [];
    private readonly Dictionary<ReplicaId, QuorumKey> _rejected = [];
    private readonly HashSet<ReplicaId> _incompletePasses = [];
    private long _dueAt;

    public long NextWake => store.Hints.Count == 0 ? long.MaxValue : _dueAt;

    /// <summary>Hints given to their primaries.</summary>
    public long HandedOff { get; private set; }

    /// <summary>Passes over the hints for a replica in which it confirmed every one.</summary>
    public long PassesTo(ReplicaId target) => _passes.GetValueOrDefault(target);

    /// <summary>A hint that the replica has rejected since the last such pass, or null.</summary>
    public QuorumKey? RejectedBy(ReplicaId target) => _rejected.TryGetValue(target, out var key) ? key : null;

    /// <summary>Schedules an immediate pass, because a replica has returned or the ring has changed.</summary>
    public void LookSoon() => _dueAt = port.Now.Elapsed;

    public void Wake()
    {
        var now = port.Now.Elapsed;
        if (now < _dueAt)
            return;
        _dueAt = now + options.HandOffEvery;
        foreach (var target in store.Hints.Keys.Order().ToArray())
        {
            if (port.Placement.Members.Count > 0 && !port.Placement.Contains(target))
                Reassign(target);
            else if (!_underWay.TryGetValue(target, out var batch))
                SendNext(target);
            else if (port.IsReachable(target) && now - batch.SentAt >= ResendAfter(batch))
                Resend(target, batch);
        }
    }

    public void Receive(ReplicaId from, HandedOff handed)
    {
        if (!_underWay.TryGetValue(from, out var batch) || batch.Message.Batch != handed.Batch)
            return;
        _underWay.Remove(from);
        if (handed.Refused is [var rejected, ..] && _incompletePasses.Add(from))
            _rejected[from] = rejected;
        foreach (var (key, sent) in batch.Message.Objects)
        {
            if (handed.Refused.Contains(key) || store.Load(from, key, out _) is not { } hint || hint.Object.Digest != sent.Digest)
                continue;
            copies.Remove(from, key);
            BranchProbe.Reached(RareBranch.HintDelivered);
            HandedOff++;
            port.Notice(QuorumNoticeKind.HintDelivered, key, from);
        }

        SendNext(from);
    }

    /// <summary>Takes a batch from a fallback.</summary>
    public QuorumReply Take(HandOff handOff)
    {
        List<QuorumKey> refused = [];
        var after = 0L;
        foreach (var stored in handOff.Objects)
        {
            if (copies.AdmitStored(stored, port.Now.Wall) is null)
                after = Math.Max(after, copies.Absorb(hintFor: null, stored.Key, stored.Object));
            else
                refused.Add(stored.Key);
        }

        return new QuorumReply(new HandedOff(handOff.Batch, refused), after);
    }

    private void SendNext(ReplicaId target)
    {
        if (!port.IsReachable(target))
            return;
        var page = NextPage(target, out var after);
        if (page.Count == 0)
        {
            // The pass is over. Any remaining hints were rejected or have changed, and wait for the next pass.
            if (_incompletePasses.Remove(target))
                return;
            _rejected.Remove(target);
            _passes[target] = PassesTo(target) + 1;
            return;
        }

        Send(target, new HandOff(port.NextNumber(), [.. page.Select(hint => copies.ForTransfer(hint.Key, hint.Value.Object))]), after);
    }

    /// <summary>
    /// The resend delay of a batch, which grows by one interval per MiB. Resending faster than the link carries it would delay all other
    /// messages.
    /// </summary>
    private long ResendAfter(HintBatch batch) => options.HandOffEvery * (1 + (batch.Message.Objects.Sum(each => each.Object.ValueBytes) >> 20));

    private void Resend(ReplicaId target, HintBatch batch)
    {
        if (batch.Attempts < MaxAttempts)
        {
            Send(target, batch.Message, batch.Commit, batch.Attempts + 1);
            return;
        }

        // Give up on this batch until the next pass, so that it does not hold up the hints behind it.
        _underWay.Remove(target);
        _incompletePasses.Add(target);
        SendNext(target);
    }

    private void Send(ReplicaId target, HandOff batch, long commit, int attempt = 1)
    {
        _underWay[target] = new HintBatch(batch, commit, port.Now.Elapsed, attempt);
        port.Reply(target, new QuorumReply(batch, commit));
    }

    private void Reassign(ReplicaId target)
    {
        _underWay.Remove(target);
        BranchProbe.Reached(RareBranch.HintReassigned);
        foreach (var (key, record) in NextPage(target, out _))
            builder.Move(target, key, record);
        LookSoon();
    }

    /// <summary>Reads the next page of hints. The cursor avoids rescanning deleted entries, and resets after an empty page.</summary>
    private IReadOnlyList<KeyValuePair<QuorumKey, QuorumRecord>> NextPage(ReplicaId target, out long commit)
    {
        var page = store.Page(target, _cursors.TryGetValue(target, out var cursor) ? cursor : null, options.BatchObjects, options.BatchBytes, out commit).Records;
        if (page.Count == 0)
            _cursors.Remove(target);
        else
            _cursors[target] = page[^1].Key;
        return page;
    }
}
