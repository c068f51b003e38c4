using System.Text;
using ActorDist.Simulation;
using Akka;
using Akka.Actor;
using Akka.Hosting;
using Akka.Persistence;
using Akka.Persistence.Journal;
using Akka.Persistence.Query;
using Akka.Persistence.Sql;
using Akka.Persistence.Sql.Query;
using Akka.Serialization;
using Akka.Streams;
using Akka.Streams.Dsl;
using Xunit;

namespace ActorDist.Testbed.Tests;

/// <summary>Persistence queries through the concrete read journal of Akka.Persistence.Sql.</summary>
[FullTier]
public sealed class SimulatedQuerySpec
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    /// <summary>The real plugin on SQLite must give the same answers, which shows that the expected values are right.</summary>
    [SimulatedTheory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Every_query_returns_what_the_real_plugin_returns(bool isSimulated)
    {
        if (isSimulated)
            SimulatedDatabase.Install();
        await using var cluster = await StartAsync(1);
        var system = ((HostedNode)cluster.First).System;
        for (var value = 1; value <= 8; value++)
            await WriteAsync(system, value <= 5 ? "a" : "b", value);
        await system.ActorSelection("/user/a").Ask<DeleteMessagesSuccess>("delete 1", 10 * Second);
        var journal = JournalOf(system);

        Assert.Equal("2 3 4", await ValuesAsync(journal.CurrentEventsByPersistenceId("a", 0, 4)));
        Assert.Equal("", await ValuesAsync(journal.CurrentEventsByPersistenceId("nobody", 0, long.MaxValue)));
        Assert.Equal("2 3 4 5 6 7 8", await ValuesAsync(journal.CurrentAllEvents(Offset.NoOffset())));
        Assert.Equal("7 8", await ValuesAsync(journal.CurrentAllEvents(Offset.Sequence(6))));
        Assert.Equal("2 4 6 8", await ValuesAsync(journal.CurrentEventsByTag("even", Offset.NoOffset())));
        Assert.Equal("6 8", await ValuesAsync(journal.CurrentEventsByTag("even", Offset.FromEnd(2))));
        Assert.Equal("a b", await TextAsync(journal.CurrentPersistenceIds()));
        Assert.Equal("6 b 1 even", await TextAsync(journal.CurrentEventsByTag("even", Offset.Sequence(4)).Take(1)
            .Select(each => $"{((Sequence)each.Offset).Value} {each.PersistenceId} {each.SequenceNr} {string.Join(',', each.Tags)}")));

        Task<string>[] live =
        [
            ValuesAsync(journal.EventsByPersistenceId("b", 3, 4)),
            ValuesAsync(journal.EventsByTag("even", Offset.Sequence(6)).Take(2)),
            ValuesAsync(journal.AllEvents(Offset.Sequence(8)).Take(2)),
            TextAsync(journal.PersistenceIds().Take(3)),
        ];
        await Task.Delay(5 * Second);
        await WriteAsync(system, "b", 9);
        await WriteAsync(system, "c", 10);
        Assert.Equal("8 9, 8 10, 9 10, a b c", string.Join(", ", await Task.WhenAll(live)));

        Task<string> ValuesAsync(Source<EventEnvelope, NotUsed> events) => TextAsync(events.Select(each => $"{each.Event}"));

        async Task<string> TextAsync(Source<string, NotUsed> source) =>
            string.Join(' ', await source.RunWith(Sink.Seq<string>(), system.Materializer()).WaitAsync(60 * Second));
    }

    [SimulatedTheory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task An_event_adapter_gives_what_it_gives_in_the_real_plugin(bool isSimulated)
    {
        if (isSimulated)
            SimulatedDatabase.Install();
        await using var cluster = await StartAsync(1);
        var system = await WriteVersionedAsync(cluster, "one", "", "two three", "four");
        var journal = JournalOf(system);
        var recovered = await system.ActorOf(Props.Create(() => new Book("a"))).Ask<string>(true, 10 * Second);

        // S is the serializer's manifest. The empty event is dropped, and the next one is split.
        const string Adapted = "one/S two/S three/S four/S";
        Assert.Equal(Adapted, recovered);
        Assert.Equal(Adapted, await EventsAsync(system, journal.CurrentEventsByTag("text", Offset.NoOffset())));
        Assert.Equal(Adapted, await EventsAsync(system, journal.CurrentAllEvents(Offset.NoOffset())));
        Assert.Equal(Adapted, await EventsAsync(system, journal.EventsByTag("text", Offset.NoOffset()).Take(4)));
        Assert.Equal(Adapted, await EventsAsync(system, journal.AllEvents(Offset.NoOffset()).Take(4)));
        Assert.Equal("one two three two three four", await EventsAsync(system, journal.CurrentEventsByPersistenceId("a", 0, 4)));
        Assert.Equal("one two three two three four", await EventsAsync(system, journal.EventsByPersistenceId("a", 0, 4)));
    }

    [SimulatedFact]
    public async Task The_real_plugin_loses_the_events_after_a_batch_that_an_adapter_has_shortened()
    {
        await using var cluster = await StartAsync(1);
        var system = await WriteVersionedAsync(cluster, "one", "", "two", "lost");

        Assert.Equal("one/S two/S", await EventsAsync(system, JournalOf(system).CurrentEventsByTag("text", Offset.NoOffset())));
    }

    [Theory]
    [InlineData(false, "an event adapter turned a batch of 3 events into 1")]
    [InlineData(true, "an event adapter has dropped 3 events in a row")]
    public async Task A_query_that_would_lose_events_in_the_real_plugin_fails_the_test_by_name(bool isLive, string cause)
    {
        Assert.SkipUnless(SimulationRunner.IsSupported, "The simulator requires .NET 10 on Linux x64 or Arm64.");

        var failure = await Assert.ThrowsAsync<SimulationFailedException>(() => SimulationRunner.RunAsync(
            async live =>
            {
                SimulatedDatabase.Install();
                await using var cluster = await StartAsync(1);
                var system = await WriteVersionedAsync(cluster, "one", "", "", "", "lost");
                var events = live ? JournalOf(system).AllEvents(Offset.NoOffset()) : JournalOf(system).CurrentAllEvents(Offset.NoOffset());
                await EventsAsync(system, events.Take(2));
            },
            isLive,
            new SimulationOptions { Seeds = 1 }));

        Assert.Contains(cause, failure.Failure, StringComparison.Ordinal);
    }

    [SimulatedFact(CheckDeterminism = true)]
    public async Task A_projection_that_resumes_after_database_faults_gets_every_event_once()
    {
        var database = SimulatedDatabase.Install();
        await using var cluster = await StartAsync(2);
        var (writer, reader) = (((HostedNode)cluster["n1"]).System, ((HostedNode)cluster["n2"]).System);
        var (seen, offset, failures) = (new List<object>(), Offset.NoOffset(), 0);
        _ = ProjectAsync();

        var faults = cluster.BreakAtRandomAsync(SimulatedCluster.Seed, 200 * Second, 10 * Second, database.Failures, database.Partition);
        var acknowledged = new List<object>();
        for (var value = 0; !faults.IsCompleted; value++, await Task.Delay(Second))
        {
            if (await Record.ExceptionAsync(() => WriteAsync(writer, "a", value)) is null)
                acknowledged.Add(value);
        }

        await Task.Delay(10 * Second);
        Assert.True(failures > 0 && acknowledged.Count > 20, $"{failures} failed queries, {acknowledged.Count} writes");
        Assert.Empty(acknowledged.Except(seen));
        Assert.Equal(database.StoredEvents, seen.Count);

        async Task ProjectAsync()
        {
            while (await Record.ExceptionAsync(() => JournalOf(reader).AllEvents(offset).RunForeach(Apply, reader.Materializer()))
                is { } failure)
            {
                Assert.True(failure.GetBaseException() is IOException or TimeoutException, $"{failure}");
                failures++;
            }
        }

        void Apply(EventEnvelope envelope)
        {
            seen.Add(envelope.Event);
            offset = envelope.Offset;
        }
    }

    [Fact]
    public async Task Another_read_journal_fails_the_test_by_name_even_if_the_application_catches_the_error()
    {
        Assert.SkipUnless(SimulationRunner.IsSupported, "The simulator requires .NET 10 on Linux x64 or Arm64.");

        var failure = await Assert.ThrowsAsync<SimulationFailedException>(() => SimulationRunner.RunAsync(
            async () =>
            {
                SimulatedDatabase.Install();
                await using var cluster = await StartAsync(1);
                Record.Exception(() => ((HostedNode)cluster.First).System.ReadJournalFor<IReadJournal>("akka.persistence.query.mongodb"));
            },
            new SimulationOptions { Seeds = 1 }));

        Assert.Contains("does not support the read journal 'akka.persistence.query.mongodb'", failure.Failure, StringComparison.Ordinal);
    }

    private static SqlReadJournal JournalOf(ActorSystem system) => system.ReadJournalFor<SqlReadJournal>(SqlReadJournal.Identifier);

    private static async Task<string> EventsAsync(ActorSystem system, Source<EventEnvelope, NotUsed> events) =>
        string.Join(' ', await events.Select(each => each.Event).RunWith(Sink.Seq<object>(), system.Materializer()).WaitAsync(60 * Second));

    /// <summary>Writes events that pass through <see cref="Words"/>, and stops their writer.</summary>
    private static async Task<ActorSystem> WriteVersionedAsync(TestedCluster cluster, params string[] texts)
    {
        var system = ((HostedNode)cluster.First).System;
        var book = system.ActorOf(Props.Create(() => new Book("a")));
        foreach (var text in texts)
            await book.Ask<string>(new[] { text }, 10 * Second);
        await book.GracefulStop(10 * Second);
        return system;
    }

    /// <summary>Starts the writer first if it is missing, because a failed write stops it.</summary>
    private static async Task WriteAsync(ActorSystem system, string id, int value)
    {
        var found = await system.ActorSelection($"/user/{id}").Ask<ActorIdentity>(new Identify(id), 10 * Second);
        await (found.Subject ?? system.ActorOf(Props.Create(() => new Book(id)), id)).Ask<object>(value, 10 * Second);
    }

    private static Task<TestedCluster> StartAsync(int count) =>
        SimulatedCluster.StartHostsAsync(count, (services, node) => services.AddAkka("shop", akka => akka
            .AddHocon(
                $$"""
                akka.scheduler.tick-duration = 50ms
                akka.actor.serializers.text = "{{typeof(TextSerializer).AssemblyQualifiedName}}"
                akka.actor.serialization-bindings { "System.String" = text }
                akka.persistence {
                  snapshot-store.plugin = akka.persistence.no-snapshot-store
                  journal.plugin = akka.persistence.journal.sql
                  journal.sql { connection-string = "Data Source={{node.Folder}}/events.db", provider-name = SQLite.MS }
                  query.journal.sql { connection-string = "Data Source={{node.Folder}}/events.db", provider-name = SQLite.MS }
                  query.journal.sql.max-buffer-size = 3
                  journal.sql.event-adapters.words = "{{typeof(Words).AssemblyQualifiedName}}"
                  journal.sql.event-adapter-bindings { "System.String" = words }
                }
                """,
                HoconAddMode.Prepend)
            .AddHocon(SqlPersistence.DefaultConfiguration, HoconAddMode.Append)));

    /// <summary>Labels a text as v2, and reads it back as one event per word, each with the manifest that it was given.</summary>
    public sealed class Words : IEventAdapter
    {
        public string Manifest(object evt) => "v2";

        public object ToJournal(object evt) => new Tagged(evt, (IEnumerable<string>)["text"]);

        public IEventSequence FromJournal(object evt, string manifest) => EventSequence.Create(
            ((string)evt).Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(object (word) => $"{word}/{manifest}"));
    }

    public sealed class TextSerializer(ExtendedActorSystem system) : SerializerWithStringManifest(system)
    {
        public override int Identifier => 1001;

        public override string Manifest(object o) => "S";

        public override byte[] ToBinary(object obj) => Encoding.UTF8.GetBytes((string)obj);

        public override object FromBinary(byte[] bytes, string manifest) => Encoding.UTF8.GetString(bytes);
    }

    private sealed class Book : ReceivePersistentActor
    {
        public Book(string id)
        {
            PersistenceId = id;
            var deleter = ActorRefs.Nobody as IActorRef;
            var words = new List<string>();
            Recover<int>(_ => { });
            Recover<string>(words.Add);
            Command<bool>(_ => Sender.Tell(string.Join(' ', words)));
            Command<string[]>(text => Persist(text[0], saved => Sender.Tell(saved)));
            Command<int>(value => Persist(new Tagged(value, new[] { value % 2 == 0 ? "even" : "odd" }), _ => Sender.Tell(value)));
            Command<DeleteMessagesSuccess>(deleted => deleter.Tell(deleted));
            Command<string>(_ =>
            {
                deleter = Sender;
                DeleteMessages(1);
            });
        }

        public override string PersistenceId { get; }
    }
}
