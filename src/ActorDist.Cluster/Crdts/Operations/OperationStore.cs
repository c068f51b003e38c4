using System.Buffers.Binary;
using System.Collections.Immutable;
using System.Text;
using ActorDist.Cluster.Storage;
using ActorDist.Core.Broadcast;
using Google.Protobuf;

namespace ActorDist.Cluster.Crdts.Operations;

/// <summary>
/// Stores the logs and checkpoints of operation-based CRDTs in one column family. A key is the CRDT's name, a zero byte, and then <c>C</c>
/// for the checkpoint or <c>L</c> and the log index.
/// </summary>
internal sealed class OperationStore(INodeStorage storage)
{
    /// <summary>The column family.</summary>
    public const string ColumnFamily = "crdt-operations";

    private const byte Log = (byte)'L';
    private readonly IColumnFamily _family = storage.OpenColumnFamily(ColumnFamily);

    /// <summary>One stored CRDT.</summary>
    /// <param name="Object">Its <c>type/name</c>.</param>
    /// <param name="Checkpoint">Its latest checkpoint.</param>
    /// <param name="Operations">Its log, in order.</param>
    /// <param name="Next">The next log index.</param>
    public sealed record Stored(string Object, BroadcastCheckpoint Checkpoint, ImmutableArray<Operation> Operations, long Next);

    /// <summary>Loads all CRDTs.</summary>
    /// <exception cref="FormatException">The stored data is damaged.</exception>
    public IReadOnlyList<Stored> Load()
    {
        List<Stored> all = [];
        _family.Scan(from: [], (key, value) =>
        {
            var end = key.IndexOf((byte)0);
            if (end < 0 || end + 1 >= key.Length)
                throw new FormatException("crdt-operations: a key without its end");
            var name = Encoding.UTF8.GetString(key[..end]);
            if (all.Count == 0 || !string.Equals(all[^1].Object, name, StringComparison.Ordinal))
                all.Add(new Stored(name, BroadcastCheckpoint.None, [], 0));
            all[^1] = key[end + 1] == Log
                ? all[^1] with
                {
                    Operations = all[^1].Operations.Add(OperationCodec.Decode(Schema.Operation.Parser.ParseFrom(value.ToArray()))),
                    Next = BinaryPrimitives.ReadInt64BigEndian(key[(end + 2)..]) + 1,
                }
                : all[^1] with { Checkpoint = OperationCodec.Decode(Schema.Checkpoint.Parser.ParseFrom(value.ToArray())) };
            return true;
        });
        return all;
    }

    /// <summary>Puts an operation at the end of an object's log.</summary>
    public StorageBatch Append(string name, long place, Operation operation) =>
        new StorageBatch().Put(_family, Key(name, place), OperationCodec.Encode(operation).ToByteArray());

    /// <summary>Builds a batch that atomically writes a checkpoint and replaces the log.</summary>
    /// <param name="name">The CRDT.</param>
    /// <param name="place">The next log index. Earlier entries are deleted, and the retained ones are rewritten from here.</param>
    /// <param name="checkpoint">The checkpoint.</param>
    /// <param name="log">The operations to retain.</param>
    public StorageBatch Replace(string name, long place, BroadcastCheckpoint checkpoint, ImmutableArray<Operation> log)
    {
        var batch = new StorageBatch()
            .DeleteRange(_family, Key(name, 0), Key(name, place))
            .Put(_family, Encoding.UTF8.GetBytes($"{name}\0C"), OperationCodec.Encode(checkpoint).ToByteArray());
        foreach (var operation in log)
            batch.Put(_family, Key(name, place++), OperationCodec.Encode(operation).ToByteArray());
        return batch;
    }

    /// <summary>Writes a batch; see <see cref="INodeStorage.TryCommit"/>.</summary>
    public bool TryCommit(StorageBatch batch, Action<StorageFailedException?> completed) => storage.TryCommit(batch, completed);

    private static byte[] Key(string name, long place)
    {
        var prefix = Encoding.UTF8.GetBytes($"{name}\0L");
        var key = new byte[prefix.Length + sizeof(long)];
        prefix.CopyTo(key, 0);
        BinaryPrimitives.WriteInt64BigEndian(key.AsSpan(prefix.Length), place);
        return key;
    }
}
