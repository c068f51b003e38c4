using System.Globalization;
using ActorDist.Core.Quorum.Placing;

namespace ActorDist.Core.Quorum.Coordinating;

/// <summary>A request's effective settings, after applying the bucket's defaults.</summary>
/// <param name="Bucket">The key's bucket.</param>
/// <param name="Sizes">The quorums of each ring that is in force, in the order of <see cref="Placement.Rings"/>.</param>
internal sealed record RequestSettings(BucketOptions Bucket, IReadOnlyList<QuorumSizes> Sizes)
{
    public required bool Sloppy { get; init; }

    public required bool NotFoundOk { get; init; }

    public required bool BasicQuorum { get; init; }

    public required bool BlockingRepair { get; init; }

    public required long Timeout { get; init; }

    public required CausalContext Context { get; init; }

    /// <summary>The session's guarantees, if the request has a session.</summary>
    public required SessionGuarantees Guarantees { get; init; }

    /// <summary>What the session has seen.</summary>
    public required CausalContext Seen { get; init; }

    /// <summary>Resolves and validates the settings. Returns null and a reason if the request is invalid.</summary>
    public static RequestSettings? Of(QuorumRequest request, QuorumReplicaOptions options, Placement placement, out string? refusal)
    {
        var bucket = options.Buckets.Of(request.Key);
        refusal = request.Timeout is <= 0 ? $"timeout is {request.Timeout} ms; it must be above 0" : null;
        var sizes = new QuorumSizes[placement.Rings.Count];
        for (var i = 0; i < sizes.Length && refusal is null; i++)
            sizes[i] = SizesIn(placement.Rings[i], request, bucket, out refusal);
        refusal ??= OperationFault(request, bucket);
        if (refusal is not null)
            return null;

        var context = CausalContext.None;
        var seen = CausalContext.None;
        try
        {
            if (request.Operation.IsWrite() && request.Context is { } token)
                context = token.Read(options.Cluster, request.Key, bucket.Mode);
            if (request.Session is { } session)
                seen = session.Read(options.Cluster, request.Key, bucket.Mode);
        }
        catch (FormatException e)
        {
            refusal = e.Message;
            return null;
        }

        return new RequestSettings(bucket, sizes)
        {
            Sloppy = request.Sloppy ?? bucket.Sloppy,
            NotFoundOk = request.NotFoundOk ?? bucket.NotFoundOk,
            BasicQuorum = request.BasicQuorum ?? bucket.BasicQuorum,
            BlockingRepair = request.BlockingRepair ?? bucket.BlockingRepair,
            Timeout = request.Timeout ?? bucket.Timeout,
            Context = context,
            Guarantees = request.Session?.Guarantees ?? SessionGuarantees.None,
            Seen = seen,
        };
    }

    /// <summary>Resolves the quorum sizes for a ring. The bucket's n is capped at the ring's size.</summary>
    private static QuorumSizes SizesIn(ReplicaRing ring, QuorumRequest request, BucketOptions bucket, out string? refusal)
    {
        var n = request.N ?? Math.Clamp(bucket.N, 1, Math.Max(1, ring.Members.Count));
        var sizes = new QuorumSizes(
            n,
            request.R.Resolve(n, bucket.R),
            request.W.Resolve(n, bucket.W),
            request.PR.Resolve(n, bucket.PR),
            request.PW.Resolve(n, bucket.PW));
        refusal = Size("n", n, 1, ring.Members.Count, "the number of replicas");
        if (request.Operation.IsWrite())
        {
            refusal ??= Size("w", sizes.W, 1, n, "n");
            refusal ??= Size("pw", sizes.PW, 0, n, "n");
        }
        else
        {
            refusal ??= Size("r", sizes.R, 1, n, "n");
            refusal ??= Size("pr", sizes.PR, 0, n, "n");
        }

        return sizes;
    }

    private static string? OperationFault(QuorumRequest request, BucketOptions bucket) => request.Operation switch
    {
        QuorumOperation.Put when request.Value.Length > bucket.ValueLimit =>
            $"the value is {request.Value.Length} bytes, the limit is {bucket.ValueLimit}",
        QuorumOperation.Delete when request.Context is null => "a delete needs the context of a get, which identifies the values to delete",
        QuorumOperation.Get or QuorumOperation.Put or QuorumOperation.Delete => null,
        _ => throw request.Operation.Unhandled(),
    };

    private static string? Size(string name, int value, int least, int most, string mostName)
    {
        if (value >= least && value <= most)
            return null;
        return string.Create(CultureInfo.InvariantCulture, $"{name} is {value}; it must be from {least} to {most}, {mostName}");
    }
}
