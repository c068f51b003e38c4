using System.Collections.Immutable;
using System.Diagnostics;
using ActorDist.Cluster.Tracing;
using ActorDist.Core;
using Akka.Actor;
using Akka.Configuration;
using Akka.DistributedData.Durable;
using Akka.Event;
using Google.Protobuf;

namespace ActorDist.Cluster.Storage;

/// <summary>
/// Stores Akka.DistributedData's durable keys in the node's storage. Select it with
/// <c>akka.cluster.distributed-data.durable.store-actor-class</c>. A write is acknowledged after fsync. With <c>write-behind = on</c> it is
/// acknowledged immediately, and a crash may lose it.
/// </summary>
internal sealed class DurableDataStore : UntypedActor
{
    /// <summary>The column family of whole states: key as UTF-8, value as the serializer's bytes of the <see cref="DurableDataEnvelope"/>.</summary>
    public const string ColumnFamily = DurableStates.WholeFamily;

    /// <summary>
    /// The approximate stored bytes per <see cref="LoadData"/> message. Chunking avoids a second in-memory copy of all data.
    /// </summary>
    private const int LoadChunkSize = 1024 * 1024;

    /// <summary>The batch size and time limit for compacting deltas into full states at shutdown.</summary>
    private const int FoldChunkSize = 1024 * 1024;

    private static readonly TimeSpan FoldTime = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(1);

    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly INodeStorage _storage;
    private readonly DurableStates _states;
    private readonly DurableStateWriter _writer;
    private readonly DurableKeys _keys = DurableKeys.Get(Context.System);
    private readonly SystemTraces _traces = SystemTraces.Get(Context.System);
    private readonly bool _writeBehind;

    /// <summary>
    /// States to store again, because the disk or the write queue was full. Gossip would not resend them, since the replicator already has
    /// them in memory.
    /// </summary>
    private readonly Dictionary<string, DurableDataEnvelope> _refused = new(StringComparer.Ordinal);
    private ICancelable? _retry;

    /// <summary>Created by the replicator.</summary>
    /// <param name="config">The section <c>akka.cluster.distributed-data.durable</c>.</param>
    public DurableDataStore(Config config)
    {
        _writeBehind = config.GetBoolean("write-behind");
        _storage = Context.System.NodeStorage();
        _states = new DurableStates(Context.System);
        _writer = new DurableStateWriter(_states, GossipPace.Get(Context.System));
    }

    /// <inheritdoc/>
    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case Store store:
                HandleStore(store);
                break;
            case Retry:
                HandleRetry();
                break;
            case LoadAll:
                _ = DurableDataGate.Get(Context.System).Away.PipeTo(Self, Sender, static away => new Load(away));
                break;
            case Load load:
                HandleLoadAll(load.Away);
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    /// <summary>Compacts deltas into full states, because the next start is faster without them.</summary>
    protected override void PostStop()
    {
        _retry?.Cancel();
        var started = Stopwatch.GetTimestamp();
        try
        {
            var batch = new StorageBatch();
            foreach (var key in _writer.KeysWithDeltas.ToList())
            {
                if (Stopwatch.GetElapsedTime(started) > FoldTime || _storage.Shortage is not null)
                    break;
                _writer.Fold(batch, key);
                if (batch.Size < FoldChunkSize)
                    continue;
                _storage.Commit(batch);
                batch = new StorageBatch();
            }

            if (batch.Writes.Count > 0)
                _storage.Commit(batch);
        }
        catch (StorageFailedException failure)
        {
            _log.Warning("Could not compact large CRDTs. Their stored states and deltas are kept: {0}", failure.Message);
        }
    }

    private void HandleRetry()
    {
        _retry = null;
        foreach (var (key, data) in _storage.Shortage is null ? _refused.ToList() : [])
        {
            BranchProbe.Reached(RareBranch.CrdtStoredAfterFullDisk);
            HandleStore(new Store(key, data, reply: null));
            if (_refused.ContainsKey(key))
                break;
        }

        if (_refused.Count > 0)
            ScheduleRetry();
    }

    private void ScheduleRetry() => _retry ??= Context.System.Scheduler.ScheduleTellOnceCancelable(RetryInterval, Self, new Retry(), Self);

    private void HandleStore(Store store)
    {
        _refused.Remove(store.Key);
        try
        {
            var changed = new DurableKeyChanged(store.Key, store.Data.Data, IsLoaded: false);
            _keys.Note(changed);
            if (_traces.Active is { } traces && !changed.IsDeleted && traces.Describers.TryGetValue("crdt", out var describe))
                traces.Note(SystemTraces.CrdtSubject(store.Key), $"save {describe(store.Key, changed.Data)}".TrimEnd());
            Commit(store, _writer.Write(store.Key, store.Data));
            Context.System.EventStream.Publish(changed);
        }
        catch (Exception fault)
        {
            // The data has no serializer or exceeds the storage limit. That must not affect other keys.
            _log.Error(fault, "Durable key {Key} was not stored", store.Key);
            _writer.Refused(store.Key);
            Answer(store.Reply, Self, stored: false);
        }
    }

    private void Commit(Store store, StorageBatch batch)
    {
        var (self, log, waits) = (Self, _log, !_writeBehind);
        StorageFailedException? failed = null;
        var accepted = _storage.TryCommit(batch, failure =>
        {
            failed = failure;
            if (failure is not null)
                log.Error(failure, "Durable key {Key} was not stored", store.Key);
            else if (_traces.Active is { } traces)
                TraceSync(traces, store, isAcknowledged: waits);
            if (waits)
                Answer(store.Reply, self, stored: failure is null);
        });
        if (!accepted)
        {
            _writer.Refused(store.Key);
            _refused[store.Key] = store.Data;
            ScheduleRetry();
            log.Warning("Durable key {Key} was refused: {Reason}", store.Key, _storage.Shortage ?? "the storage's commit queue is full");
        }

        if (_writeBehind || !accepted)
            Answer(store.Reply, self, stored: accepted && failed is null);
    }

    private static void TraceSync(TraceRecorder traces, Store store, bool isAcknowledged)
    {
        traces.Note(SystemTraces.CrdtSubject(store.Key), TraceRecorder.Fsync);
        if (isAcknowledged && store.Reply?.ReplyTo.Path.Address is { HasGlobalScope: true } writer)
            traces.Sent(writer.ToString(), new TracedMessage("", store.Key, "ack"));
    }

    private static void Answer(StoreReply? reply, IActorRef self, bool stored) =>
        reply?.ReplyTo.Tell(stored ? reply.SuccessMessage : reply.FailureMessage, self);

    private void HandleLoadAll(TimeSpan away)
    {
        var chunk = ImmutableDictionary.CreateBuilder<string, DurableDataEnvelope>(StringComparer.Ordinal);
        var chunkSize = 0;
        try
        {
            _states.ScanParts((name, whole, deltas) =>
            {
                chunk[name] = FromDisk(name, whole, deltas, away);
                chunkSize += whole.Length;
                if (chunkSize >= LoadChunkSize)
                    SendChunk();
            });
        }
        catch (StorageFailedException failure)
        {
            throw new LoadFailedException($"Durable keys cannot be read: {failure.Message}", failure);
        }
        SendChunk();
        _keys.Loaded();
        Sender.Tell(LoadAllCompleted.Instance);

        void SendChunk()
        {
            if (chunk.Count > 0)
                Sender.Tell(new LoadData(chunk.ToImmutable()));
            chunk.Clear();
            chunkSize = 0;
        }
    }

    private DurableDataEnvelope FromDisk(string key, byte[] whole, IReadOnlyList<byte[]> deltas, TimeSpan away)
    {
        try
        {
            var data = _states.Fold(_states.Deserialize(WithLaterMarks(whole, away)), deltas);
            _writer.Loaded(key, data, whole.Length, deltas);
            var loaded = new DurableKeyChanged(key, data.Data, IsLoaded: true);
            _keys.Note(loaded);
            Context.System.EventStream.Publish(loaded);
            return data;
        }
        catch (Exception fault)
        {
            throw new LoadFailedException($"Durable key '{key}' cannot be read: {fault.Message}", fault);
        }
    }

    private static byte[] WithLaterMarks(byte[] value, TimeSpan away)
    {
        var data = Schema.PrunedData.Parser.ParseFrom(value);
        if (away <= TimeSpan.Zero || data.Pruning.Count == 0)
            return value;
        foreach (var mark in data.Pruning.Where(mark => mark.Performed))
            mark.ObsoleteTime += away.Ticks;
        return data.ToByteArray();
    }

    private sealed record Retry : INoSerializationVerificationNeeded;

    /// <summary>Signals that loading may begin.</summary>
    private sealed record Load(TimeSpan Away) : INoSerializationVerificationNeeded;
}
