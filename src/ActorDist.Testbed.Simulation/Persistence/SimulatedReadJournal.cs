using ActorDist.Simulation;
using Akka;
using Akka.Actor;
using Akka.Configuration;
using Akka.Persistence.Journal;
using Akka.Persistence.Query;
using Akka.Streams.Dsl;
using Akka.Util;

namespace ActorDist.Testbed.Simulation.Persistence;

/// <summary>
/// The queries of Akka.Persistence.Sql on the <see cref="SimulatedDatabase"/>. As in that plugin, a query reads in batches, a live one
/// polls, and a failed request fails the stream.
/// </summary>
internal sealed class SimulatedReadJournal(ActorSystem system, string writePlugin, Config settings) :
    IPersistenceIdsQuery,
    ICurrentPersistenceIdsQuery,
    IEventsByPersistenceIdQuery,
    ICurrentEventsByPersistenceIdQuery,
    IEventsByTagQuery,
    ICurrentEventsByTagQuery,
    IAllEventsQuery,
    ICurrentAllEventsQuery
{
    private readonly SimulatedDatabase _database = SimulatedDatabase.Current!;
    private readonly EventAdapters _adapters =
        Akka.Persistence.Persistence.Instance.Apply(system).AdaptersFor(settings.GetString("write-plugin", ""));

    private readonly TimeSpan _refreshInterval = settings.GetTimeSpan("refresh-interval", TimeSpan.FromSeconds(1));
    private readonly int _batchSize = settings.GetInt("max-buffer-size", 500);

    public Source<string, NotUsed> PersistenceIds() => Ids(isLive: true);

    public Source<string, NotUsed> CurrentPersistenceIds() => Ids(isLive: false);

    public Source<EventEnvelope, NotUsed> EventsByPersistenceId(string persistenceId, long fromSequenceNr, long toSequenceNr) =>
        StoredEvents(ById(persistenceId, fromSequenceNr, toSequenceNr) with { IsLive = true });

    public Source<EventEnvelope, NotUsed> CurrentEventsByPersistenceId(string persistenceId, long fromSequenceNr, long toSequenceNr) =>
        StoredEvents(ById(persistenceId, fromSequenceNr, toSequenceNr));

    public Source<EventEnvelope, NotUsed> EventsByTag(string tag, Offset offset) => Events(ByTag(tag, offset) with { IsLive = true });

    public Source<EventEnvelope, NotUsed> CurrentEventsByTag(string tag, Offset offset) => Events(ByTag(tag, offset));

    public Source<EventEnvelope, NotUsed> AllEvents(Offset offset) => Events(new Query(offset, _ => true) { IsLive = true });

    public Source<EventEnvelope, NotUsed> CurrentAllEvents(Offset offset) => Events(new Query(offset, _ => true));

    private static Query ByTag(string tag, Offset offset) => new(offset, stored => stored.Tags.Contains(tag, StringComparer.Ordinal));

    private static Query ById(string id, long from, long to)
    {
        return new Query(Offset.NoOffset(), stored => HasId(stored) && stored.Row.SequenceNr >= from && stored.Row.SequenceNr <= to)
        {
            IsLast = stored => HasId(stored) && stored.Row.SequenceNr >= to,
        };

        bool HasId(StoredEvent stored) => string.Equals(stored.Row.PersistenceId, id, StringComparison.Ordinal);
    }

    private Source<string, NotUsed> Ids(bool isLive) => Read(new Query(Offset.NoOffset(), _ => true) { IsLive = isLive })
        .SelectMany(batch => batch.Events.Select(found => found.Event.Row.PersistenceId))
        .StatefulSelectMany<string, string, NotUsed>(() =>
        {
            var seen = new HashSet<string>(StringComparer.Ordinal);
            return id => seen.Add(id) ? [id] : [];
        });

    /// <summary>A query by persistence ID runs the adapter, but then emits the stored event once for each result.</summary>
    private Source<EventEnvelope, NotUsed> StoredEvents(Query query) => Read(query).SelectMany(batch => batch.Events).SelectMany(found =>
    {
        var payload = PayloadOf(found);
        return Adapt(found, payload).Select(_ => Envelope(found, payload));
    });

    private Source<EventEnvelope, NotUsed> Events(Query query) => Read(query).StatefulSelectMany<Batch, EventEnvelope, NotUsed>(() =>
    {
        var droppedInARow = 0;
        return batch =>
        {
            var envelopes = new List<EventEnvelope>();
            foreach (var found in batch.Events)
            {
                var adapted = Adapt(found, PayloadOf(found));
                envelopes.AddRange(adapted.Select(payload => Envelope(found, payload)));
                droppedInARow = adapted is [] ? droppedInARow + 1 : 0;
                if (query.IsLive && droppedInARow == _batchSize)
                    throw RejectAdapter(found, $"has dropped {_batchSize} events in a row. A live query can then skip later events");
            }

            if (!query.IsLive && batch.HasMore && envelopes.Count != _batchSize)
            {
                var change = $"turned a batch of {_batchSize} events into {envelopes.Count}";
                throw RejectAdapter(batch.Events[^1], $"{change}. A current query then ends without the later events");
            }

            return envelopes;
        };
    });

    /// <summary>The plugin counts a batch after the adapters have run. Copying that bug would hide the cause.</summary>
    private static NotSupportedException RejectAdapter(Found last, string effect) => Simulator.Reject(
        $"SimulatedDatabase does not support this query, because Akka.Persistence.Sql would lose events. Up to offset {last.Offset}, an "
        + $"event adapter {effect}. Return one event from FromJournal, and drop or split events in the stream instead.");

    private static EventEnvelope Envelope(Found found, object payload)
    {
        var row = found.Event.Row;
        return new EventEnvelope(new Sequence(found.Offset), row.PersistenceId, row.SequenceNr, payload, row.Timestamp, found.Event.Tags);
    }

    private object PayloadOf(Found found) => ((StoredPayload)found.Event.Row.Payload).Read(system);

    private List<object> Adapt(Found found, object payload) =>
        [.. _adapters.Get(payload.GetType()).FromJournal(payload, found.Event.Row.Manifest).Events];

    private Source<Batch, NotUsed> Read(Query query) =>
        Source.UnfoldAsync<Cursor, Batch>(new Cursor(Position: null, End: long.MaxValue), cursor => NextAsync(query, cursor));

    private async Task<Option<(Cursor, Batch)>> NextAsync(Query query, Cursor cursor)
    {
        if (cursor.Position >= cursor.End)
            return Option<(Cursor, Batch)>.None;
        if (cursor.HasCaughtUp)
            await Task.Delay(_refreshInterval);
        return Option<(Cursor, Batch)>.Create(await _database.RequestAsync(() => ReadBatch(query, cursor)));
    }

    private (Cursor, Batch) ReadBatch(Query query, Cursor cursor)
    {
        var events = _database.Events;
        var position = cursor.Position ?? StartOf(query);
        var end = query.IsLive ? cursor.End : Math.Min(cursor.End, events.Count);
        var batch = new List<Found>();
        while (position < Math.Min(end, events.Count) && batch.Count < _batchSize)
        {
            var stored = events[(int)position++];
            if (Matches(query, stored))
                batch.Add(new Found(position, stored));
            if (IsOwn(stored) && query.IsLast(stored))
                end = position;
        }

        var hasMore = events.Take(int.CreateSaturating(end)).Skip(int.CreateSaturating(position)).Any(stored => Matches(query, stored));
        return (new Cursor(position, end) { HasCaughtUp = position >= events.Count }, new Batch(batch, hasMore));
    }

    /// <summary>The offset after which the query starts.</summary>
    private long StartOf(Query query) => query.Offset switch
    {
        Sequence sequence => Math.Max(sequence.Value, 0),
        FromEnd last => _database.Events.Index().Where(each => Matches(query, each.Item))
            .TakeLast(last.Count).Select(each => each.Index).DefaultIfEmpty(_database.Events.Count).First(),
        _ => 0,
    };

    private bool IsOwn(StoredEvent stored) => string.Equals(stored.Plugin, writePlugin, StringComparison.Ordinal);

    private bool Matches(Query query, StoredEvent stored) => IsOwn(stored) && !stored.IsDeleted && query.Selects(stored);

    private sealed record Query(Offset Offset, Func<StoredEvent, bool> Selects)
    {
        public bool IsLive { get; init; }

        public Func<StoredEvent, bool> IsLast { get; init; } = _ => false;
    }

    /// <summary>The last offset that was examined, or null before the first request, and the offset at which to stop.</summary>
    private sealed record Cursor(long? Position, long End)
    {
        public bool HasCaughtUp { get; init; }
    }

    private sealed record Batch(List<Found> Events, bool HasMore);

    private sealed record Found(long Offset, StoredEvent Event);
}
