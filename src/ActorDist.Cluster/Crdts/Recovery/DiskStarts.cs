using ActorDist.Cluster.Storage;
using Akka.Actor;
using Akka.Cluster;
using Google.Protobuf;
using Stored = ActorDist.Cluster.Crdts.Replication.Schema;

namespace ActorDist.Cluster.Crdts.Recovery;

/// <summary>The Akka addresses and UIDs of the recent incarnations that used this data directory.</summary>
internal static class DiskStarts
{
    private const int MaxStarts = 256;
    private static readonly byte[] Key = "crdt-starts"u8.ToArray();

    /// <summary>Durably records this incarnation and returns the earlier ones.</summary>
    public static UniqueAddress[] Record(INodeStorage storage, UniqueAddress self)
    {
        var family = storage.OpenColumnFamily("node");
        var earlier = Stored.DiskStarts.Parser.ParseFrom(family.Get(Key) ?? []).Starts;
        var now = new Stored.Start { Address = self.Address.ToString(), Uid = self.Uid };
        var all = new Stored.DiskStarts { Starts = { earlier.Append(now).TakeLast(MaxStarts) } };
        storage.Commit(new StorageBatch().Put(family, Key, all.ToByteArray()));
        return [.. earlier.Select(start => new UniqueAddress(Address.Parse(start.Address), start.Uid))];
    }
}
