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
    private readonly EventAdapters _adapters = Akka.Persistence.Persistence.Instance.Apply(system).AdaptersFor(writePlugin);
    private readonly TimeSpan _refreshInterval = settings.GetTimeSpan("refresh-interval", TimeSpan.FromSeconds(1));
    private readonly int _batchSize = settings.GetInt("max-buffer-size", 500);

    public Source<string, NotUsed> PersistenceIds() => Ids(isLive: true);

    public Source<string, NotUsed> CurrentPersistenceIds() => Ids(isLive: false);

    public Source<EventEnvelope, NotUsed> EventsByPersistenceId(string persistenceId, long fromSequenceNr, long toSequenceNr) =>
        Events(ById(persistenceId, fromSequenceNr, toSequenceNr) with { IsLive = true });

    public Source<EventEnvelope, NotUsed> CurrentEventsByPersistenceId(string persistenceId, long fromSequenceNr, long toSequenceNr) =>
        Events(ById(persistenceId, fromSequenceNr, toSequenceNr));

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
        .Select(found => found.Event.Row.PersistenceId)
        .StatefulSelectMany<string, string, NotUsed>(() =>
        {
            var seen = new HashSet<string>(StringComparer.Ordinal);
            return id => seen.Add(id) ? [id] : [];
        });

    private Source<EventEnvelope, NotUsed> Events(Query query) => Read(query).SelectMany(Envelopes);

    private IEnumerable<EventEnvelope> Envelopes(Found found)
    {
        var row = found.Event.Row;
        var payload = ((StoredPayload)row.Payload).Read(system);
        return _adapters.Get(payload.GetType()).FromJournal(payload, row.Manifest).Events.Select(adapted =>
            new EventEnvelope(new Sequence(found.Offset), row.PersistenceId, row.SequenceNr, adapted, row.Timestamp, found.Event.Tags));
    }

    private Source<Found, NotUsed> Read(Query query) => Source
        .UnfoldAsync<Cursor, List<Found>>(new Cursor(Position: null, End: long.MaxValue), cursor => NextAsync(query, cursor))
        .SelectMany(batch => batch);

    private async Task<Option<(Cursor, List<Found>)>> NextAsync(Query query, Cursor cursor)
    {
        if (cursor.Position >= cursor.End)
            return Option<(Cursor, List<Found>)>.None;
        if (cursor.HasCaughtUp)
            await Task.Delay(_refreshInterval);
        return Option<(Cursor, List<Found>)>.Create(await _database.RequestAsync(() => ReadBatch(query, cursor)));
    }

    private (Cursor, List<Found>) ReadBatch(Query query, Cursor cursor)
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

        return (new Cursor(position, end) { HasCaughtUp = position >= events.Count }, batch);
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

    private sealed record Found(long Offset, StoredEvent Event);
}
