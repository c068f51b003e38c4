using ActorDist.Core.Consensus;

namespace ActorDist.Core.Quorum;

/// <summary>A quorum replica's identity and limits.</summary>
/// <param name="Self">Identity of the disk it runs on.</param>
/// <param name="Incarnation">Count of starts on that disk, raised and made durable before this replica is made.</param>
/// <param name="Cluster">Messages of other clusters are dropped.</param>
/// <param name="Buckets">Modes, defaults and limits.</param>
internal sealed record QuorumReplicaOptions(ReplicaId Self, long Incarnation, string Cluster, BucketSet Buckets)
{
    /// <summary>Milliseconds until a silent replica is asked again; doubles with each time.</summary>
    public long ResendAfter { get; init; } = 100;

    /// <summary>Longest wait between asking a silent replica again, in milliseconds.</summary>
    public long MaxResendAfter { get; init; } = 2000;

    /// <summary>
    /// Milliseconds before a silent replica is replaced: by a fallback in a sloppy quorum, or by another replica to assign a put's dot.
    /// </summary>
    public long FallbackAfter { get; init; } = 250;

    /// <summary>
    /// Milliseconds that an answered request stays active, to collect late replies for read repair and finish replicating a write.
    /// </summary>
    public long LingerAfter { get; init; } = 1000;

    /// <summary>Maximum active requests, including answered ones that linger. Further requests are rejected.</summary>
    public int MaxRequests { get; init; } = 16 * 1024;

    /// <summary>The number of recent writes remembered for deduplication.</summary>
    public int RememberedMints { get; init; } = 16 * 1024;

    /// <summary>The number of origin epochs reserved with one disk write, like Riak's lease.</summary>
    public ulong EpochLease { get; init; } = 10_000;

    /// <summary>Milliseconds that a last-write-wins timestamp may be ahead of this node's clock.</summary>
    public long MaxClockSkew { get; init; } = 500;

    /// <summary>How far ahead of the clock its stored high-water mark is set, in milliseconds.</summary>
    public long ClockLease { get; init; } = 1000;

    /// <summary>Maximum number of hints kept for others; more are refused.</summary>
    public long MaxHints { get; init; } = 1_000_000;

    /// <summary>Milliseconds between hinted handoff passes.</summary>
    public long HandOffEvery { get; init; } = 1000;

    /// <summary>Maximum number of objects in a batch of hints or repairs.</summary>
    public int BatchObjects { get; init; } = 256;

    /// <summary>Bytes of values after which such a batch ends; it holds at least one object.</summary>
    public int BatchBytes { get; init; } = 64 * 1024;

    /// <summary>Milliseconds between exchanges of anti-entropy, each with one other replica.</summary>
    public long ExchangeEvery { get; init; } = 15_000;

    /// <summary>The base-2 logarithm of a hash tree's leaf count, an even number from 2 to 20. Each leaf takes 8 bytes per peer.</summary>
    public int TreeBits { get; init; } = 16;

    /// <summary>Maximum number of objects looked at in one step while the trees are built.</summary>
    public int BuildPage { get; init; } = 1024;
}
