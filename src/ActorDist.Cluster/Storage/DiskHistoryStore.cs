using System.Security.Cryptography;
using ActorDist.Cluster.Storage.Schema;
using ActorDist.Core.Consensus.OldCopies;
using Google.Protobuf;

namespace ActorDist.Cluster.Storage;

/// <summary>Keeps a disk's <see cref="DiskHistory"/> in its storage, so that a copy of the data always has the matching history.</summary>
internal sealed class DiskHistoryStore(INodeStorage storage)
{
    private static readonly byte[] Key = "runs"u8.ToArray();

    private readonly IColumnFamily _family = storage.OpenColumnFamily("node");

    public static DiskRuns Encode(DiskHistory history)
    {
        var encoded = new DiskRuns { Generation = history.Generation, CompleteFrom = history.CompleteFrom };
        foreach (var start in history.Starts)
            encoded.Runs.Add(new DiskRuns.Types.Run { Incarnation = start.Incarnation, Start = start.Start, OpenedAt = start.Synced });
        return encoded;
    }

    public static DiskHistory Decode(DiskRuns encoded) =>
        new(encoded.Generation, [.. encoded.Runs.Select(run => new DiskMark(run.Incarnation, run.Start, run.OpenedAt))])
        {
            CompleteFrom = encoded.CompleteFrom,
        };

    /// <summary>Returns the stored history plus a run that starts now. Store it with that run's first write.</summary>
    /// <param name="incarnation">The start count of the new run.</param>
    /// <param name="previous">The start count of the last run that wrote to this storage, or null if it is unknown.</param>
    public DiskHistory WithNewRun(long incarnation, long? previous)
    {
        var stored = Decode(DiskRuns.Parser.ParseFrom(_family.Get(Key) ?? []));
        var listsPreviousRun = !stored.Starts.IsEmpty && stored.Current.Incarnation == previous;
        if (!listsPreviousRun)
            stored = stored with { CompleteFrom = incarnation };

        var start = BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong)));
        return stored.With(new DiskMark(incarnation, start, storage.Synced));
    }

    public StorageBatch BatchOf(DiskHistory history) => new StorageBatch().Put(_family, Key, Encode(history).ToByteArray());
}
