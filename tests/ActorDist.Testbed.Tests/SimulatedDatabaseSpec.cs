using ActorDist.Simulation;
using ActorDist.Verification.Models;
using ActorDist.Verification.Models.ValueSet;
using ActorDist.Verification.Workloads.Sets;
using Akka.Actor;
using Akka.Hosting;
using Akka.Pattern;
using Akka.Persistence;
using Xunit;

namespace ActorDist.Testbed.Tests;

/// <summary>Persistent actors under random faults. No test aims a fault itself.</summary>
[FullTier]
public sealed class SimulatedDatabaseSpec
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    [Fact]
    public async Task Random_kills_find_a_reply_that_comes_before_the_write()
    {
        Assert.SkipUnless(SimulationRunner.IsSupported, "The simulator requires .NET 10 on Linux x64 or Arm64.");
        var failure = await Assert.ThrowsAsync<SimulationFailedException>(
            () => SimulationRunner.RunAsync(() => RunAsync(SimulatedDatabase.Install(), repliesFirst: true, Nemesis.Kill)));

        TestContext.Current.TestOutputHelper!.WriteLine(failure.Message);
        Assert.Matches(@"set-full violated.*called at 1\d\d\.\d+ s(?s:.*) s  n\d is killed", failure.Message);
    }

    [SimulatedFact(Seeds = 4)]
    public Task A_reply_after_the_write_survives_random_kills() => RunAsync(SimulatedDatabase.Install(), repliesFirst: false, Nemesis.Kill);

    [SimulatedFact(CheckDeterminism = true)]
    public async Task A_failed_write_may_or_may_not_be_stored()
    {
        var database = SimulatedDatabase.Install();
        database.FailureRate = 0.1;

        var (failed, stored) = await RunAsync(database, repliesFirst: false, database.Failures, database.Partition);

        Assert.InRange(failed.Intersect(stored).Count(), 1, failed.Count - 1);
    }

    [SimulatedFact]
    public async Task A_second_writer_of_a_sequence_number_fails()
    {
        SimulatedDatabase.Install();
        await using var cluster = await StartAsync(_ => "same", repliesFirst: false);
        await Task.WhenAll(cluster.Nodes.Select(node => AskAsync<long[]>(node, "read")));

        Assert.Equal((true, false), (await AskAsync<bool>(cluster["n1"], 1L), await AskAsync<bool>(cluster["n2"], 2L)));
    }

    private static Task<TestedCluster> StartAsync(Func<TestedNode, string> id, bool repliesFirst) =>
        SimulatedCluster.StartHostsAsync(3, (services, node) => services.AddAkka("app", akka => akka
            .AddHocon("akka.persistence.journal { plugin = akka.persistence.journal.sql, sql.class = Missing }", HoconAddMode.Prepend)
            .AddHocon("akka.scheduler.tick-duration = 100ms", HoconAddMode.Prepend)
            .WithActors((system, registry) => registry.Register<Book>(system.ActorOf(BackoffSupervisor.Props(
                Backoff.OnStop(Props.Create<Book>(id(node), repliesFirst), "book", Second / 10, Second / 10, 0, -1)))))));

    private static async Task<(List<long> Failed, long[] Stored)> RunAsync(SimulatedDatabase database, bool repliesFirst, params Nemesis[] nemeses)
    {
        await using var cluster = await StartAsync(node => node.Name, repliesFirst);
        var (history, failed, stored) = (cluster.Record<SetInput, ValueSequence>(), new List<long>(), Array.Empty<long>());
        var faults = cluster.BreakAtRandomAsync(SimulatedCluster.Seed, 120 * Second, 10 * Second, nemeses);
        for (var value = 0L; !faults.IsCompleted; value++, await Task.Delay(Second / 2))
        {
            await history.TryAsync("books", SetInput.Add(value), async () =>
            {
                if (await AskAsync<bool>(cluster.Nodes[Random.Shared.Next(3)], value))
                    return ValueSequence.Empty;
                failed.Add(value);
                throw new IOException("The write failed.");
            });
        }

        await faults;
        while (!await history.TryAsync("books", SetInput.Read(), ReadAsync))
            await Task.Delay(Second);
        history.JudgeBy(operations => new SetFullJudge(mustBeImmediate: true).Judge(operations).Judgement).MustHold();
        Assert.Equal(database.StoredEvents, stored.Length);
        return (failed, stored);

        async Task<ValueSequence> ReadAsync() => ValueSequence.Of(
            stored = [.. (await Task.WhenAll(cluster.Nodes.Select(node => AskAsync<long[]>(node, "read")))).SelectMany(part => part)]);
    }

    private static Task<T> AskAsync<T>(TestedNode node, object request) => ActorRegistry.For(((HostedNode)node).System).Get<Book>().Ask<T>(request, Second);

    /// <summary>Deletes the events that a snapshot covers, so its recovery needs both stores.</summary>
    private sealed class Book : ReceivePersistentActor
    {
        public Book(string id, bool repliesFirst)
        {
            PersistenceId = id;
            List<long> values = [];
            Recover<SnapshotOffer>(offer => values.AddRange((long[])offer.Snapshot));
            Recover<long>(values.Add);
            Command<string>(_ => Sender.Tell(values.ToArray()));
            Command<SaveSnapshotSuccess>(saved => DeleteMessages(saved.Metadata.SequenceNr));
            Command<long>(value =>
            {
                if (repliesFirst)
                    Sender.Tell(true);
                Persist(value, _ =>
                {
                    values.Add(value);
                    if (!repliesFirst)
                        Sender.Tell(true);
                    if (LastSequenceNr % 10 == 0)
                        SaveSnapshot(values.ToArray());
                });
            });
        }

        public override string PersistenceId { get; }

        protected override void OnPersistFailure(Exception cause, object @event, long sequenceNr) => Sender.Tell(false);
    }
}
