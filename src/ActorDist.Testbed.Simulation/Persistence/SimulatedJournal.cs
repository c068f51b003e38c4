using System.Collections.Immutable;
using Akka.Actor;
using Akka.Persistence;
using Akka.Persistence.Journal;

namespace ActorDist.Testbed.Simulation.Persistence;

/// <summary>The journal plugin of <see cref="SimulatedDatabase"/>. As in SQL journals, a sequence number can be written only once.</summary>
internal sealed class SimulatedJournal : AsyncWriteJournal
{
    private readonly SimulatedDatabase _database = SimulatedDatabase.Current!;
    private readonly ActorSystem _system = Context.System;
    private readonly string _plugin = Context.Self.Path.Name;
    private readonly Dictionary<string, Task> _lastWrites = new(StringComparer.Ordinal);

    public override async Task ReplayMessagesAsync(
        IActorContext context, string persistenceId, long fromSequenceNr, long toSequenceNr, long max, Action<IPersistentRepresentation> recoveryCallback)
    {
        var table = TableOf(persistenceId);
        var rows = await _database.RequestAsync(() => table.Rows.Values
            .Where(row => row.SequenceNr >= fromSequenceNr && row.SequenceNr <= toSequenceNr && row.SequenceNr > table.DeletedTo)
            .Take(int.CreateSaturating(max)).ToList());
        foreach (var row in rows)
            recoveryCallback(row.WithPayload(((StoredPayload)row.Payload).Read(_system)));
    }

    public override async Task<long> ReadHighestSequenceNrAsync(string persistenceId, long fromSequenceNr, CancellationToken cancellationToken)
    {
        var table = TableOf(persistenceId);
        await EarlierWritesAsync(persistenceId);
        return await _database.RequestAsync(() => table.Highest);
    }

    protected override async Task<IImmutableList<Exception>> WriteMessagesAsync(IEnumerable<AtomicWrite> messages, CancellationToken cancellationToken)
    {
        var rows = new List<StoredEvent>();
        var rejections = ImmutableList.CreateBuilder<Exception>();
        foreach (var write in messages)
        {
            try
            {
                rows.AddRange(((IEnumerable<IPersistentRepresentation>)write.Payload).Select(ToEvent).ToList());
                rejections.Add(null!);
            }
            catch (Exception e)
            {
                rejections.Add(e);
            }
        }

        await Task.WhenAll(rows.GroupBy(row => row.Row.PersistenceId, StringComparer.Ordinal)
            .Select(batch => _lastWrites[batch.Key] = InsertAsync(batch.Key, [.. batch])));
        return rejections.ToImmutable();
    }

    protected override Task DeleteMessagesToAsync(string persistenceId, long toSequenceNr, CancellationToken cancellationToken)
    {
        var table = TableOf(persistenceId);
        return _database.RequestAsync(() => table.DeletedTo = Math.Clamp(toSequenceNr, table.DeletedTo, table.Highest));
    }

    /// <summary>
    /// Waits for an ID's pending writes. Akka requires this, because an actor can restart while its write is in progress.
    /// </summary>
    private Task<Task> EarlierWritesAsync(string id) => Task.WhenAny(_lastWrites.GetValueOrDefault(id, Task.CompletedTask));

    private async Task InsertAsync(string id, List<StoredEvent> events)
    {
        var table = TableOf(id);
        await EarlierWritesAsync(id);
        if (!await _database.RequestAsync(TryInsert))
            throw new InvalidOperationException($"Another writer has already stored event {events[0].Row.SequenceNr} of '{id}'.");

        bool TryInsert()
        {
            if (events.Exists(stored => table.Rows.ContainsKey(stored.Row.SequenceNr)))
                return false;
            events.ForEach(stored => table.Rows[stored.Row.SequenceNr] = stored.Row);
            _database.Events.AddRange(events);
            return true;
        }
    }

    private StoredEvent ToEvent(IPersistentRepresentation message)
    {
        var tagged = message.Payload is Tagged wrapper ? wrapper : new Tagged(message.Payload, Array.Empty<string>());
        var payload = StoredPayload.Of(tagged.Payload, _system);
        // Akka.Persistence.Sql has one column for a manifest. It stores the serializer's, so an event adapter never gets its own back.
        var row = new Persistent(
            payload, message.SequenceNr, message.PersistenceId, payload.Manifest,
            writerGuid: message.WriterGuid, timestamp: DateTime.UtcNow.Ticks);
        return new StoredEvent(_plugin, TableOf(message.PersistenceId), row, [.. tagged.Tags.Order(StringComparer.Ordinal)]);
    }

    private Table TableOf(string id) =>
        _database.Journals.TryGetValue((_plugin, id), out var table) ? table : _database.Journals[(_plugin, id)] = new Table();

    internal sealed class Table
    {
        public SortedList<long, IPersistentRepresentation> Rows { get; } = [];

        public long DeletedTo { get; set; }

        public long Highest => Rows.Keys.LastOrDefault();
    }
}
