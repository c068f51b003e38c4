using static ActorDist.Core.Consensus.RepairProtocol;

namespace ActorDist.Core.Consensus;

/// <summary>The evidence that this replica has everything that one peer had. Buckets may match in different comparisons.</summary>
internal sealed class PeerComparison(RegisterDigest own)
{
    private const long Never = long.MinValue;

    /// <summary>The consecutive mismatches of a bucket that are tolerated, because a write in flight can cause a brief one.</summary>
    private const int MismatchesTolerated = 2;

    /// <summary>
    /// The register deficit above which a peer counts as catching up, and the maximum number of comparisons for which it does.
    /// </summary>
    private const int FarBehind = 1000, LongestCatchUp = 60;

    private readonly long[] _coveredAt = [.. Enumerable.Repeat(Never, own.Buckets.Count)];
    private readonly int[] _mismatches = new int[own.Buckets.Count];
    private Digest? _last;

    public long? AnsweredAt { get; private set; }

    /// <summary>This replica has every state that the peer had at this time, or a newer one.</summary>
    public long? CompleteAt => _coveredAt.Min() is not Never and var at ? at : null;

    /// <summary>A lower bound on the number of registers that differ.</summary>
    public long Backlog => _mismatches.Count(count => count > MismatchesTolerated) is > 0 and var buckets
        ? Math.Max(buckets, _last!.Registers - own.Registers)
        : 0;

    /// <summary>
    /// Whether the peer has far fewer registers and is probably fetching them. Scanning it meanwhile would only take time from clients.
    /// This ends after a bounded time, because the peer may also have a state that this replica lacks.
    /// </summary>
    public bool IsCatchingUp => own.Registers - _last?.Registers > FarBehind && _mismatches.Max() < LongestCatchUp;

    public void OnDigest(Digest digest, long now)
    {
        if (digest.Asked.At <= _last?.Asked.At || digest.Buckets.Count != 0 && digest.Buckets.Count != _coveredAt.Length)
            return;
        (_last, AnsweredAt) = (digest, now);
        for (var bucket = 0; bucket < _mismatches.Length; bucket++)
            _mismatches[bucket]++;
        Compare();
    }

    /// <summary>Compares with the last digest again, because its newest writes may have arrived here since.</summary>
    public void Compare()
    {
        for (var bucket = 0; _last is not null && bucket < _coveredAt.Length; bucket++)
        {
            if (_mismatches[bucket] > 0 && (_last.Buckets.Count == 0 || own.Covers(bucket, _last.Buckets[bucket])))
                Cover(bucket, _last.Asked.At);
        }
    }

    public void OnScanned(long startedAt)
    {
        for (var bucket = 0; bucket < _coveredAt.Length; bucket++)
            Cover(bucket, startedAt);
    }

    private void Cover(int bucket, long at) => (_coveredAt[bucket], _mismatches[bucket]) = (Math.Max(_coveredAt[bucket], at), 0);
}
