using ActorDist.Cluster.Storage;
using ActorDist.Core.Broadcast;
using ActorDist.Core.Clocks;
using ActorDist.Core.Consensus;
using Akka.Actor;

namespace ActorDist.Cluster.Crdts.Operations;

/// <summary>
/// The storage, network buffers and limits shared by a node's operation-based CRDTs. Only <see cref="OperationActor"/> may call it.
/// </summary>
/// <param name="origin">This replica's identity in the operations that it issues.</param>
/// <param name="settings">Limits and faults.</param>
/// <param name="store">Stores logs and checkpoints.</param>
/// <param name="nameOf">Maps a replica ID to a node name.</param>
/// <param name="committed">Called when a commit is durable or has failed.</param>
internal sealed class OperationCrdtReplicas(
    Origin origin, CrdtSettings settings, OperationStore store, Func<ReplicaId, string> nameOf, Action<OperationCrdtReplica, long, StorageFailedException?> committed)
{
    /// <summary>A frame is closed once its payload reaches this size.</summary>
    private const int FrameBytes = 512 * 1024;

    private readonly Queue<(OperationCrdtReplica Object, long Commit, StorageBatch Batch)> _commits = new();
    private readonly Dictionary<ReplicaId, List<OperationFrame.Item>> _outgoing = [];

    /// <summary>This replica's identity in the operations that it issues.</summary>
    public Origin Origin => origin;

    /// <summary>The broadcast limits, chosen so that a full batch with the largest operation fits in one network frame.</summary>
    public BroadcastOptions Options { get; } = new(MaxPayload: 192 * 1024, MaxBatchBytes: 256 * 1024, CompactEvery: 64);

    /// <summary>The injected test fault, if any.</summary>
    public DeliveryFault? Faults => settings.DeliveryFault;

    /// <summary>The maximum state size in bytes.</summary>
    public int MaxState => settings.MaxState;

    public OperationStore Store => store;

    /// <summary>Returns the name of a replica's node.</summary>
    public string NameOf(ReplicaId replica) => nameOf(replica);

    /// <summary>Queues a batch. Batches are committed in order.</summary>
    public void Commit(OperationCrdtReplica crdt, long commit, StorageBatch batch)
    {
        _commits.Enqueue((crdt, commit, batch));
        Commit();
    }

    /// <summary>Submits queued batches until the storage queue is full.</summary>
    public void Commit()
    {
        while (_commits.TryPeek(out var next) && store.TryCommit(next.Batch, failure => committed(next.Object, next.Commit, failure)))
            _commits.Dequeue();
    }

    /// <summary>Puts an item into the next frame to a replica.</summary>
    public void Send(ReplicaId to, OperationFrame.Item item)
    {
        if (!_outgoing.TryGetValue(to, out var items))
            _outgoing.Add(to, items = []);
        items.Add(item);
    }

    /// <summary>Sends the buffered items. Items for an unknown replica are dropped, and it requests them later.</summary>
    /// <param name="peerOf">Returns a replica's actor, or null.</param>
    /// <param name="events">Stamps and traces the frames.</param>
    public void Flush(Func<ReplicaId, IActorRef?> peerOf, OperationEvents events)
    {
        foreach (var (to, items) in _outgoing)
        {
            if (items.Count > 0 && peerOf(to) is { } peer)
            {
                foreach (var frame in Frames(items))
                    peer.Tell(events.Sent(to, frame), ActorRefs.NoSender);
            }

            items.Clear();
        }
    }

    private IEnumerable<OperationFrame> Frames(List<OperationFrame.Item> items)
    {
        var (from, bytes) = (0, 0);
        for (var i = 0; i < items.Count; i++)
        {
            bytes += SizeOf(items[i].Message);
            if (bytes < FrameBytes && i + 1 < items.Count)
                continue;
            yield return new OperationFrame(origin.Replica, [.. items[from..(i + 1)]]);
            (from, bytes) = (i + 1, 0);
        }
    }

    private static int SizeOf(BroadcastMessage message) => message switch
    {
        BroadcastMessage.Operations operations => operations.Items.Sum(operation => operation.Payload.Length + (32 * (operation.Before.Count + 1))),
        BroadcastMessage.Snapshot snapshot => snapshot.State.Length + (32 * snapshot.Delivered.Count),
        BroadcastMessage.Have have => 32 * (have.Delivered.Count + 1),
        BroadcastMessage.Want want => 32 * (want.Delivered.Count + 1),
        _ => 0,
    };
}
