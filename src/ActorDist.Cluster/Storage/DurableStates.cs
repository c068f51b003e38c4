using System.Buffers.Binary;
using System.Text;
using ActorDist.Cluster.AkkaBindings;
using Akka.Actor;
using Akka.DistributedData;
using Akka.DistributedData.Durable;
using Akka.Serialization;

namespace ActorDist.Cluster.Storage;

/// <summary>
/// The on-disk layout of DistributedData's durable keys: a full state per key, plus later deltas for large ones. Merging them in any order
/// gives the current state.
/// </summary>
internal sealed class DurableStates
{
    /// <summary>Key as UTF-8, value as the serializer's bytes of the <see cref="DurableDataEnvelope"/>.</summary>
    public const string WholeFamily = "ddata";

    /// <summary>Keys consist of a 4-byte length, the replicator key and a 4-byte delta number. Values are serialized envelopes.</summary>
    public const string DeltaFamily = "ddata-deltas";

    private const int NumberSize = sizeof(uint);

    private readonly IColumnFamily _whole;
    private readonly IColumnFamily _deltas;
    private readonly SerializerWithStringManifest _serializer;
    private readonly string _manifest;

    public DurableStates(ActorSystem system)
    {
        var storage = system.NodeStorage();
        (_whole, _deltas) = (storage.OpenColumnFamily(WholeFamily), storage.OpenColumnFamily(DeltaFamily));
        _serializer = (SerializerWithStringManifest)system.Serialization.FindSerializerForType(typeof(DurableDataEnvelope));
        _manifest = _serializer.Manifest(new DurableDataEnvelope(GCounter.Empty));
    }

    public byte[] Serialize(DurableDataEnvelope data) => _serializer.ToBinary(data);

    public DurableDataEnvelope Deserialize(byte[] data) => (DurableDataEnvelope)_serializer.FromBinary(data, _manifest);

    /// <summary>Overwrites a key's full state.</summary>
    public void Put(StorageBatch batch, string key, byte[] data) => batch.Put(_whole, Encoding.UTF8.GetBytes(key), data);

    /// <summary>Adds a delta for a key.</summary>
    public void Put(StorageBatch batch, string key, uint number, byte[] delta) => batch.Put(_deltas, DeltaKey(key, number), delta);

    /// <summary>Deletes a key's deltas. Call it only if there are some, because each range tombstone slows down reads.</summary>
    public void DeleteDeltas(StorageBatch batch, string key) => batch.DeleteRange(_deltas, DeltaKey(key, number: 0), DeltaKey(key, uint.MaxValue));

    /// <summary>Removes a state with its deltas.</summary>
    public void Delete(StorageBatch batch, string key)
    {
        batch.Delete(_whole, Encoding.UTF8.GetBytes(key));
        if (DeltasOf(key).Count > 0)
            DeleteDeltas(batch, key);
    }

    public bool Has(string key) => _whole.Get(Encoding.UTF8.GetBytes(key)) is not null;

    /// <summary>Returns a key's serialized state with its deltas merged in, or null.</summary>
    public byte[]? Get(string key) => _whole.Get(Encoding.UTF8.GetBytes(key)) is { } whole ? Folded(key, whole) : null;

    /// <summary>
    /// Visits the keys after the given one in order, with values as from <see cref="Get"/>, until the visitor returns false.
    /// </summary>
    public void Scan(string after, Func<string, byte[], bool> visitor) =>
        // Appending a zero byte gives the smallest key after the cursor.
        _whole.Scan(after.Length == 0 ? [] : Encoding.UTF8.GetBytes(after + '\0'), (key, whole) =>
        {
            var name = Encoding.UTF8.GetString(key);
            return visitor(name, Folded(name, whole.ToArray()));
        });

    /// <summary>Visits each key with its stored full state and unmerged deltas.</summary>
    public void ScanParts(Action<string, byte[], IReadOnlyList<byte[]>> visitor) => _whole.Scan(from: [], (key, whole) =>
    {
        var name = Encoding.UTF8.GetString(key);
        visitor(name, whole.ToArray(), DeltasOf(name));
        return true;
    });

    /// <summary>Merges deltas into a full state.</summary>
    public DurableDataEnvelope Fold(DurableDataEnvelope whole, IReadOnlyList<byte[]> deltas) =>
        // Ignore the deltas if the state cannot take them. A release without delta support may have replaced it, for example with a
        // tombstone.
        whole.Data is IGrowingData
            ? deltas.Aggregate(whole, (state, delta) => DurableEnvelopes.Merge(state, Deserialize(delta).Data))
            : whole;

    private byte[] Folded(string key, byte[] whole) =>
        DeltasOf(key) is { Count: > 0 } deltas ? Serialize(Fold(Deserialize(whole), deltas)) : whole;

    private List<byte[]> DeltasOf(string key)
    {
        var first = DeltaKey(key, number: 0);
        var length = first.Length - NumberSize;
        List<byte[]> deltas = [];
        _deltas.Scan(first, (found, delta) =>
        {
            if (!found.StartsWith(first.AsSpan(0, length)))
                return false;
            deltas.Add(delta.ToArray());
            return true;
        });
        return deltas;
    }

    private static byte[] DeltaKey(string key, uint number)
    {
        var length = Encoding.UTF8.GetByteCount(key);
        var result = new byte[NumberSize + length + NumberSize];
        BinaryPrimitives.WriteUInt32BigEndian(result, (uint)length);
        Encoding.UTF8.GetBytes(key, result.AsSpan(NumberSize));
        BinaryPrimitives.WriteUInt32BigEndian(result.AsSpan(NumberSize + length), number);
        return result;
    }
}
