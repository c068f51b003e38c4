namespace ActorDist.Core.Quorum;

/// <summary>Mode, defaults of requests and limits of a bucket. They follow Riak KV's, except that quorums are strict.</summary>
internal sealed record BucketOptions
{
    /// <summary>What it does with concurrent writes. Must not change while the bucket holds anything.</summary>
    public BucketMode Mode { get; init; } = BucketMode.Siblings;

    /// <summary>Replicas of a key.</summary>
    public int N { get; init; } = 3;

    /// <summary>
    /// The number of replicas that the cluster was bootstrapped with, if below <see cref="N"/>. Earlier versions wrote only that many copies
    /// even after the cluster grew, so a get hears every reachable primary before it answers "not found".
    /// </summary>
    public int? InitialN { get; init; }

    /// <summary>Replies that a get needs.</summary>
    public QuorumSize R { get; init; } = QuorumSize.Quorum;

    /// <summary>Replies that a put needs; each replica replies when the write is on its disk, so this is Riak's dw too.</summary>
    public QuorumSize W { get; init; } = QuorumSize.Quorum;

    /// <summary>How many of a get's replies must come from primaries.</summary>
    public QuorumSize PR { get; init; } = QuorumSize.None;

    /// <summary>How many of a put's replies must come from primaries.</summary>
    public QuorumSize PW { get; init; } = QuorumSize.None;

    /// <summary>Fallbacks stand in for primaries that cannot be reached. A get can then miss an acknowledged put.</summary>
    public bool Sloppy { get; init; }

    /// <summary>Whether a primary's "not found" reply counts towards a get's quorum.</summary>
    public bool NotFoundOk { get; init; } = true;

    /// <summary>
    /// If "not found" replies do not count, a get ends once a majority reports it, instead of waiting until r cannot be met.
    /// </summary>
    public bool BasicQuorum { get; init; }

    /// <summary>
    /// Whether a get waits until n - r + 1 replicas hold its result. With strict quorums, this makes gets with the same r monotonic.
    /// Without it, a write on a minority of replicas can appear and then disappear.
    /// </summary>
    public bool BlockingRepair { get; init; }

    /// <summary>The request timeout in milliseconds.</summary>
    public long Timeout { get; init; } = 60_000;

    /// <summary>A put that leaves more siblings than this is answered with a warning.</summary>
    public int SiblingWarning { get; init; } = 25;

    /// <summary>A put that would raise the sibling count above this is rejected.</summary>
    public int SiblingLimit { get; init; } = 100;

    /// <summary>Longest value, in bytes.</summary>
    public int ValueLimit { get; init; } = 64 * 1024;

    /// <summary>A put that leaves an object of more bytes than this, all siblings together, is answered with a warning.</summary>
    public int ObjectWarning { get; init; } = 256 * 1024;

    /// <summary>A put that would grow the total bytes of all siblings above this is rejected.</summary>
    public int ObjectLimit { get; init; } = 1024 * 1024;
}
