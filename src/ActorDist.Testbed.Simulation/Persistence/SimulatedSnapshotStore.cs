using Akka.Actor;
using Akka.Persistence;
using Akka.Persistence.Snapshot;

namespace ActorDist.Testbed.Simulation.Persistence;

/// <summary>The snapshot plugin of <see cref="SimulatedDatabase"/>.</summary>
internal sealed class SimulatedSnapshotStore : SnapshotStore
{
    private readonly SimulatedDatabase _database = SimulatedDatabase.Current!;
    private readonly ActorSystem _system = Context.System;
    private readonly string _plugin = Context.Self.Path.Name;

    protected override async Task<SelectedSnapshot> LoadAsync(string persistenceId, SnapshotSelectionCriteria criteria, CancellationToken cancellationToken)
    {
        var rows = RowsOf(persistenceId);
        var newest = await _database.RequestAsync(() => rows.Where(row => row.Matches(criteria)).MaxBy(row => row.Metadata.SequenceNr));
        return newest is null ? null! : new SelectedSnapshot(newest.Metadata, newest.Payload.Read(_system));
    }

    protected override async Task SaveAsync(SnapshotMetadata metadata, object snapshot, CancellationToken cancellationToken)
    {
        // A real store may wait for a connection before it serializes, while the actor goes on. This wait outlasts the actor's next
        // write, so a snapshot that shares the actor's mutable state gets an event that its sequence number does not cover.
        await Task.Delay(_database.MaxLatency * (2 + Random.Shared.NextDouble()), CancellationToken.None);
        var rows = RowsOf(metadata.PersistenceId);
        var saved = new Row(metadata, StoredPayload.Of(snapshot, _system));
        await _database.RequestAsync(() =>
        {
            rows.RemoveAll(row => row.Metadata.SequenceNr == metadata.SequenceNr);
            rows.Add(saved);
            return saved;
        });
    }

    protected override Task DeleteAsync(SnapshotMetadata metadata, CancellationToken cancellationToken) => DeleteAsync(
        metadata.PersistenceId, new SnapshotSelectionCriteria(metadata.SequenceNr, DateTime.MaxValue, metadata.SequenceNr), cancellationToken);

    protected override Task DeleteAsync(string persistenceId, SnapshotSelectionCriteria criteria, CancellationToken cancellationToken)
    {
        var rows = RowsOf(persistenceId);
        return _database.RequestAsync(() => rows.RemoveAll(row => row.Matches(criteria)));
    }

    private List<Row> RowsOf(string id) => _database.Snapshots.TryGetValue((_plugin, id), out var rows) ? rows : _database.Snapshots[(_plugin, id)] = [];

    internal sealed record Row(SnapshotMetadata Metadata, StoredPayload Payload)
    {
        public bool Matches(SnapshotSelectionCriteria criteria) =>
            Metadata.SequenceNr >= criteria.MinSequenceNr && Metadata.SequenceNr <= criteria.MaxSequenceNr
            && Metadata.Timestamp >= (criteria.MinTimestamp ?? DateTime.MinValue) && Metadata.Timestamp <= criteria.MaxTimeStamp;
    }
}
