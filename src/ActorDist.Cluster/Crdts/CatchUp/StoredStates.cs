using System.Buffers.Binary;
using System.Collections.Immutable;
using System.Security.Cryptography;
using ActorDist.Cluster.Storage;

namespace ActorDist.Cluster.Crdts.CatchUp;

/// <summary>Reads the digests of the replicator's durable keys from the local disk.</summary>
internal sealed class StoredStates(DurableStates disk)
{
    /// <summary>The maximum number of keys per page: about 200 KB with the longest names.</summary>
    private const int MaxKeys = 1024;

    /// <summary>A page ends once this many bytes of state have been read.</summary>
    private const int MaxBytes = 4 * 1024 * 1024;

    /// <summary>Returns the page of keys after the given key.</summary>
    public CatchUpProtocol.Page PageAfter(string after)
    {
        var states = ImmutableArray.CreateBuilder<StoredState>();
        var (bytes, isLast) = (0, true);
        disk.Scan(after, (key, value) =>
        {
            isLast = states.Count < MaxKeys && bytes < MaxBytes;
            if (!isLast)
                return false;
            states.Add(new StoredState(key, DigestOf(value)));
            bytes += value.Length;
            return true;
        });
        return new CatchUpProtocol.Page(after, states.ToImmutable(), isLast);
    }

    /// <summary>Whether this node has the same state of a key.</summary>
    public bool Has(StoredState state) => disk.Get(state.Key) is { } value && DigestOf(value) == state.Digest;

    private static ulong DigestOf(byte[] value) => BinaryPrimitives.ReadUInt64BigEndian(SHA256.HashData(value));
}
