using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum.Placing;

namespace ActorDist.Core.Quorum.Storing;

/// <summary>The inputs that determine the primaries of every key.</summary>
/// <param name="Ring">The replicas.</param>
/// <param name="DefaultN">The n of the buckets without their own settings.</param>
/// <param name="BucketN">The n of the other buckets.</param>
internal sealed record CopyLayout(ReplicaRing Ring, int DefaultN, IReadOnlyDictionary<string, int> BucketN)
{
    public bool IsPrimary(QuorumKey key, ReplicaId replica)
    {
        var n = BucketN.GetValueOrDefault(key.Bucket.ToString(), DefaultN);
        return Ring.IsPrimary(key, replica, n);
    }
}
