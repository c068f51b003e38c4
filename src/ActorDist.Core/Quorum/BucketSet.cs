using ActorDist.Core.Quorum.Objects;
using ActorDist.Core.Quorum.Placing;
using ActorDist.Core.Quorum.Storing;

namespace ActorDist.Core.Quorum;

/// <summary>The buckets of a cluster; every replica must have the same.</summary>
internal sealed class BucketSet
{
    private readonly BucketOptions _others;
    private readonly Dictionary<string, BucketOptions> _byName;

    /// <summary>Creates the set from default and per-bucket options.</summary>
    /// <param name="others">The options of all buckets that are not named.</param>
    /// <param name="named">Options by name.</param>
    /// <exception cref="FormatException">An option is out of range; the message names the bucket and the option.</exception>
    public BucketSet(BucketOptions others, IEnumerable<KeyValuePair<string, BucketOptions>>? named = null)
    {
        _others = others;
        var byName = new Dictionary<string, BucketOptions>(named ?? [], StringComparer.Ordinal);
        Check("other buckets", others);
        foreach (var (name, options) in byName)
            Check($"bucket {name}", options);
        _byName = byName;
    }

    /// <summary>Options of a bucket.</summary>
    public BucketOptions this[ReadOnlySpan<char> bucket] =>
#if NET9_0_OR_GREATER
        _byName.GetAlternateLookup<ReadOnlySpan<char>>().TryGetValue(bucket, out var options) ? options : _others;
#else
        _byName.GetValueOrDefault(bucket.ToString(), _others);
#endif

    /// <summary>Options of a key's bucket.</summary>
    public BucketOptions Of(QuorumKey key) => this[key.Bucket];

    /// <summary>The smallest w of any bucket in a replica set of this size. An acknowledged write may be on only that many disks.</summary>
    internal int FewestCopies(int replicas) => SizesIn(replicas).Min(size => size.W);

    /// <summary>The smallest n - w of any bucket. If more primaries are silent, the others cannot hold w copies.</summary>
    internal int SpareCopies(int replicas) => SizesIn(replicas).Min(size => size.N - size.W);

    internal CopyLayout LayoutOn(ReplicaRing ring) =>
        new(ring, _others.N, _byName.ToDictionary(bucket => bucket.Key, bucket => bucket.Value.N, StringComparer.Ordinal));

    private IEnumerable<(int N, int W)> SizesIn(int replicas)
    {
        foreach (var bucket in _byName.Values.Append(_others))
        {
            var n = Math.Min(bucket.N, replicas);
            yield return (n, Math.Clamp(QuorumSize.Default.Resolve(n, bucket.W), 1, n));
        }
    }

    private static void Check(string bucket, BucketOptions options)
    {
        if (!Enum.IsDefined(options.Mode))
            throw new FormatException($"{bucket}: unknown mode {options.Mode}");
        if (options.N is < 1 or > ReplicaRing.MaxMembers)
            throw new FormatException($"{bucket}: n is {options.N}; it must be from 1 to {ReplicaRing.MaxMembers}");
        if (options.Timeout <= 0)
            throw new FormatException($"{bucket}: the timeout is {options.Timeout} ms; it must be above 0");
        if (options.SiblingLimit is < 1 or > VersionedObjectEncoding.MaxValues)
        {
            throw new FormatException(
                $"{bucket}: the sibling limit is {options.SiblingLimit}; it must be from 1 to {VersionedObjectEncoding.MaxValues}");
        }

        if (options.ValueLimit < 1 || options.ObjectLimit < options.ValueLimit)
        {
            throw new FormatException(
                $"{bucket}: the value limit is {options.ValueLimit} bytes and that of an object {options.ObjectLimit}; the first must be "
                + "above 0 and the second not below the first");
        }
    }
}
