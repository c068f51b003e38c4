using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum.Coordinating;
using ActorDist.Core.Quorum.Storing;
using static ActorDist.Core.Quorum.QuorumProtocol;

namespace ActorDist.Core.Quorum.Repairing;

/// <summary>
/// Active anti-entropy, as in Riak. A replica periodically compares hash trees with one peer, descends into the differences and exchanges
/// missing objects. The initiator sends one request at a time and retries it, and the peer is stateless. An exchange is abandoned after a
/// timeout. The next one finds the remaining differences.
/// </summary>
internal sealed class AntiEntropy(
    IQuorumPort port, QuorumReplicaOptions options, IQuorumStore store, HashForest trees, LocalCopies copies)
{
    private const long Patience = 5000;
    private const long AskAgainAfter = 400;
    private readonly Dictionary<ReplicaId, long> _wholes = [];
    private readonly Dictionary<ReplicaId, string> _rejections = [];

    /// <summary>Replicas that compare one leaf at a time only.</summary>
    private readonly HashSet<ReplicaId> _narrow = [];

    private Exchange? _current;
    private long _dueAt = options.ExchangeEvery;
    private int _turn;

    public long NextWake => port.Placement.Members.Count < 2
        ? long.MaxValue
        : _current is { } current ? Math.Min(current.GivesUpAt, current.AsksAgainAt) : _dueAt;

    /// <summary>The number of completed exchanges.</summary>
    public long Completed { get; private set; }

    /// <summary>The number of local objects that exchanges have changed.</summary>
    public long Repaired { get; private set; }

    /// <summary>Whether an exchange started by this replica is in progress.</summary>
    public bool IsUnderWay => _current is not null;

    /// <summary>
    /// The <see cref="ICoordinatorPort.NextNumber"/> of the last exchange that fetched everything this replica lacked from a peer, or 0 if
    /// none has since the ring changed. It does not prove that the peer received this replica's objects.
    /// </summary>
    public long LastWhole(ReplicaId peer) => _wholes.GetValueOrDefault(peer);

    /// <summary>Why an object of the peer was rejected since the last complete exchange with it, or null.</summary>
    public string? RejectionOf(ReplicaId peer) => _rejections.GetValueOrDefault(peer);

    public void RingChanged()
    {
        _current = null;
        _wholes.Clear();
        _rejections.Clear();
        _dueAt = port.Now.Elapsed + options.ExchangeEvery;
    }

    /// <summary>Starts an exchange with a peer immediately.</summary>
    public void Begin(ReplicaId peer)
    {
        if (!trees.IsBuilt || !trees.TryGet(peer, out var tree))
            return;
        _current = new Exchange(peer, port.NextNumber());
        Ask(number => new CompareBranches(number, [.. tree.Branches]));
    }

    public void Wake()
    {
        var now = port.Now.Elapsed;
        if (_current is { } current && now >= current.GivesUpAt)
            End(isComplete: false);
        if (_current is { Question: { } question } waiting && now >= waiting.AsksAgainAt)
        {
            waiting.AsksAgainAt = now + AskAgainAfter;
            port.Send(waiting.Peer, question);
        }

        if (_current is not null || now < _dueAt || port.Placement.Members.Count < 2)
            return;
        _dueAt = now + options.ExchangeEvery;
        var members = port.Placement.Members;
        for (var i = 0; i < members.Count; i++)
        {
            var peer = members[_turn++ % members.Count].Id;
            if (peer == options.Self || !port.IsReachable(peer))
                continue;
            Begin(peer);
            return;
        }
    }

    /// <summary>Handles the messages of exchanges; false for others.</summary>
    public bool Receive(ReplicaId from, Message message)
    {
        switch (message)
        {
            case CompareBranches compare:
                if (trees.IsBuilt && trees.TryGet(from, out var tree))
                    port.Reply(from, new QuorumReply(new BranchesDiffer(compare.Exchange, Differences(tree.Branches, compare.Hashes)), 0));
                return true;
            case CompareLeaves compare:
                if (trees.IsBuilt && trees.TryGet(from, out tree) && (uint)compare.Branch < (uint)tree.Branches.Count)
                {
                    var first = compare.Branch * tree.LeavesPerBranch;
                    var leaves = Differences(tree.Leaves(compare.Branch), compare.Hashes).Select(leaf => first + leaf);
                    port.Reply(from, new QuorumReply(new LeavesDiffer(compare.Exchange, [.. leaves]), 0));
                }

                return true;
            case CompareKeys compare:
                if (trees.IsBuilt && IsLeaf(compare.Leaf) && IsLeaf(compare.LastLeaf))
                    port.Reply(from, Compare(from, compare));
                return true;
            case Absorb absorb:
                Take(from, absorb.Objects);
                return true;
            case BranchesDiffer or LeavesDiffer or KeysDiffer:
                if (_current is { } current && current.Peer == from)
                    Continue(current, message);
                return true;
            default:
                return false;
        }
    }

    private static List<int> Differences(IReadOnlyList<ulong> left, IReadOnlyList<ulong> right) =>
        left.Count == right.Count ? [.. Enumerable.Range(0, left.Count).Where(i => left[i] != right[i])] : [];

    private void Continue(Exchange current, Message message)
    {
        switch (message)
        {
            case BranchesDiffer differ when differ.Exchange == current.Number:
                foreach (var branch in differ.Branches)
                    current.Branches.Enqueue(branch);
                break;
            case LeavesDiffer differ when differ.Exchange == current.Number:
                foreach (var leaf in differ.Leaves)
                    current.Leaves.Enqueue(leaf);
                break;
            case KeysDiffer differ when differ.Exchange == current.Number:
                current.HasLeftSome |= !Take(current.Peer, differ.Objects);
                Give(current.Peer, differ.Wanted);
                if (differ is { IsPartial: true, Objects: [.., var last] })
                {
                    current.After = last.Key;
                    AskKeys(current);
                    return;
                }

                current.HasLeftSome |= differ.IsPartial;
                if (differ.LastLeaf < current.LastLeaf)
                {
                    // The peer compared only the first of the requested leaves. Ask it for one leaf at a time from now on, and leave the
                    // rest to the next exchange.
                    current.HasLeftSome = true;
                    _narrow.Add(current.Peer);
                }

                if (current.Through is not null)
                {
                    current.After = current.Through;
                    AskKeys(current);
                    return;
                }

                break;
            default:
                return;
        }

        Next(current);
    }

    private void Next(Exchange current)
    {
        if (!trees.TryGet(current.Peer, out var tree))
        {
            End(isComplete: false);
        }
        else if (current.Leaves.TryDequeue(out var leaf))
        {
            (current.Leaf, current.LastLeaf, current.After) = (leaf, leaf, null);
            while (current.Leaves.TryPeek(out var next) && !_narrow.Contains(current.Peer) && IsNear(tree, current.LastLeaf, next))
                current.LastLeaf = current.Leaves.Dequeue();
            AskKeys(current);
        }
        else if (current.Branches.TryDequeue(out var branch) && (uint)branch < (uint)tree.Branches.Count)
        {
            Ask(number => new CompareLeaves(number, branch, [.. tree.Leaves(branch)]));
        }
        else
        {
            End(isComplete: true);
        }
    }

    private bool IsLeaf(int leaf) => leaf >= 0 && leaf < 1 << options.TreeBits;

    /// <summary>
    /// Whether only empty leaves lie between two differing ones, so that one request can cover both. This gives an empty replica full
    /// batches.
    /// </summary>
    private bool IsNear(HashTree tree, int leaf, int next)
    {
        if (next <= leaf || !IsLeaf(next))
            return false;
        for (var between = leaf + 1; between < next; between++)
        {
            if (!tree.IsEmpty(between))
                return false;
        }

        return true;
    }

    private void AskKeys(Exchange current)
    {
        if (!IsLeaf(current.Leaf))
        {
            End(isComplete: false);
            return;
        }

        var (first, last) = RangeOf(current.Leaf, current.LastLeaf);
        var page = Batch();
        store.Fill(page, hintFor: null, first, last, current.After);
        current.Through = page.Through;
        var keys = page.Records.Where(pair => trees.Includes(pair.Key, current.Peer))
            .Select(pair => new KeyDigest(pair.Key, pair.Value.Object.Digest));
        Ask(number => new CompareKeys(number, current.Leaf, current.After, current.Through, [.. keys]) { LastLeaf = current.LastLeaf });
    }

    private RecordPage<QuorumKey, QuorumRecord> Batch() => ObjectPages.Of(options.BatchObjects, options.BatchBytes);

    private (ulong First, ulong Last) RangeOf(int leaf, int lastLeaf) =>
        (HashTree.RangeOf(leaf, options.TreeBits).First, HashTree.RangeOf(Math.Max(leaf, lastLeaf), options.TreeBits).Last);

    /// <summary>Compares a page of the other side's keys with all that this side holds in the same range.</summary>
    private QuorumReply Compare(ReplicaId from, CompareKeys compare)
    {
        Dictionary<QuorumKey, ulong> theirs = [];
        foreach (var (key, digest) in compare.Keys)
            theirs[key] = digest;
        var batch = Batch();
        var (first, last) = RangeOf(compare.Leaf, compare.LastLeaf);
        var (after, isPartial) = (0L, false);
        foreach (var (key, record) in Range(first, last, compare.After, compare.Through, commit => after = Math.Max(after, commit)))
        {
            if (theirs.TryGetValue(key, out var known) && known == record.Object.Digest)
            {
                theirs.Remove(key);
                continue;
            }

            if (!trees.IsShared(key, from) && !theirs.ContainsKey(key))
                continue;
            isPartial = batch.IsFull;
            if (isPartial)
                break;
            batch.Add(key, record);
        }

        // The peer's remaining keys in the compared range are missing or different here.
        var wanted = theirs.Keys.Where(key => !isPartial || key <= batch.Through);
        var objects = batch.Records.Select(pair => copies.ForTransfer(pair.Key, pair.Value.Object));
        return new QuorumReply(
            new KeysDiffer(compare.Exchange, [.. objects], [.. wanted], isPartial) { LastLeaf = Math.Max(compare.Leaf, compare.LastLeaf) }, after);
    }

    private IEnumerable<KeyValuePair<QuorumKey, QuorumRecord>> Range(
        ulong first, ulong last, QuorumKey? after, QuorumKey? through, Action<long> seen)
    {
        while (true)
        {
            var page = Batch();
            seen(store.Fill(page, hintFor: null, first, last, after));
            foreach (var pair in page.Records)
            {
                if (through is { } end && pair.Key > end)
                    yield break;
                yield return pair;
            }

            if (!page.IsFull || page.Through == through)
                yield break;
            after = page.Through;
        }
    }

    /// <returns>Whether every object was accepted.</returns>
    private bool Take(ReplicaId peer, IReadOnlyList<KeyedObject> objects)
    {
        var isAllTaken = true;
        foreach (var stored in objects)
        {
            var (key, value) = stored;
            if (copies.AdmitStored(stored, port.Now.Wall) is { } reason)
            {
                _rejections[peer] = reason;
                isAllTaken = false;
                continue;
            }

            // Compare digests, because the store may return a new instance on each load.
            var before = store.Load(hintFor: null, key, out _)?.Object.Digest;
            copies.Absorb(hintFor: null, key, value);
            if (before == store.Load(hintFor: null, key, out _)?.Object.Digest)
                continue;
            Repaired++;
            port.Notice(QuorumNoticeKind.Exchanged, key, peer);
        }

        return isAllTaken;
    }

    private void Give(ReplicaId peer, IReadOnlyList<QuorumKey> wanted)
    {
        List<KeyedObject> objects = [];
        var (bytes, after) = (0L, 0L);
        foreach (var key in wanted)
        {
            if (store.Load(hintFor: null, key, out var commit) is not { } record)
                continue;
            objects.Add(copies.ForTransfer(key, record.Object));
            bytes += record.Object.ValueBytes;
            after = Math.Max(after, commit);
            if (objects.Count < options.BatchObjects && bytes <= options.BatchBytes)
                continue;
            port.Reply(peer, new QuorumReply(new Absorb(objects), after));
            (objects, bytes) = ([], 0);
        }

        if (objects.Count > 0)
            port.Reply(peer, new QuorumReply(new Absorb(objects), after));
    }

    private void Ask(Func<long, Message> question)
    {
        var (current, now) = (_current!, port.Now.Elapsed);
        current.Number = port.NextNumber();
        current.Question = question(current.Number);
        (current.GivesUpAt, current.AsksAgainAt) = (now + Patience, now + AskAgainAfter);
        port.Send(current.Peer, current.Question);
    }

    private void End(bool isComplete)
    {
        Completed += isComplete ? 1 : 0;
        if (isComplete && _current is { HasLeftSome: false } whole)
        {
            _wholes[whole.Peer] = whole.First;
            _rejections.Remove(whole.Peer);
        }

        _current = null;
    }
}
