using static ActorDist.Core.Consensus.Repair.RepairProtocol;

namespace ActorDist.Core.Consensus.Repair;

/// <summary>The evidence that this replica has everything that one peer had. Buckets may match in different comparisons.</summary>
internal sealed class PeerComparison(RegisterDigest own)
{
    private const long Never = long.MinValue;

    /// <summary>The consecutive mismatches of a bucket that are tolerated, because a write in flight can cause a brief one.</summary>
    private const int MismatchesTolerated = 2;

    /// <summary>
    /// The register deficit above which a peer counts as catching up, and the maximum number of comparisons for which it does.
    /// </summary>
    private const int CatchUpDeficit = 1000, MaxCatchUpComparisons = 60;

    private readonly long[] _coveredAt = [.. Enumerable.Repeat(Never, own.Buckets.Count)];
    private readonly int[] _mismatches = new int[own.Buckets.Count];
    private Digest? _lastDigest;

    public long? AnsweredAt { get; private set; }

    /// <summary>This replica has every state that the peer had at this time, or a newer one.</summary>
    public long? CompleteAt
    {
        get
        {
            var oldest = _coveredAt.Min();
            return oldest == Never ? null : oldest;
        }
    }

    /// <summary>A lower bound on the number of registers that differ.</summary>
    public long Backlog
    {
        get
        {
            var differingBuckets = _mismatches.Count(count => count > MismatchesTolerated);
            if (differingBuckets == 0)
                return 0;
            return Math.Max(differingBuckets, _lastDigest!.Registers - own.Registers);
        }
    }

    /// <summary>
    /// Whether the peer has far fewer registers and is probably fetching them. Scanning it meanwhile would only take time from clients.
    /// This ends after a bounded time, because the peer may also have a state that this replica lacks.
    /// </summary>
    public bool IsCatchingUp => own.Registers - _lastDigest?.Registers > CatchUpDeficit && _mismatches.Max() < MaxCatchUpComparisons;

    public void OnDigest(Digest digest, long now)
    {
        var isOutdated = digest.Asked.At <= _lastDigest?.Asked.At;
        var hasOtherSize = digest.Buckets.Count != 0 && digest.Buckets.Count != _coveredAt.Length;
        if (isOutdated || hasOtherSize)
            return;

        _lastDigest = digest;
        AnsweredAt = now;
        for (var bucket = 0; bucket < _mismatches.Length; bucket++)
            _mismatches[bucket]++;
        Compare();
    }

    /// <summary>Compares with the last digest again, because its newest writes may have arrived here since.</summary>
    public void Compare()
    {
        if (_lastDigest is null)
            return;

        // The peer sends no buckets if its root hash equals the one in the question.
        var wasEqual = _lastDigest.Buckets.Count == 0;
        for (var bucket = 0; bucket < _coveredAt.Length; bucket++)
        {
            if (_mismatches[bucket] > 0 && (wasEqual || own.Covers(bucket, _lastDigest.Buckets[bucket])))
                Cover(bucket, _lastDigest.Asked.At);
        }
    }

    public void OnScanned(long startedAt)
    {
        for (var bucket = 0; bucket < _coveredAt.Length; bucket++)
            Cover(bucket, startedAt);
    }

    private void Cover(int bucket, long at)
    {
        _coveredAt[bucket] = Math.Max(_coveredAt[bucket], at);
        _mismatches[bucket] = 0;
    }
}
