using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Crdts.Documents;
using ActorDist.Cluster.Registers.Collection;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Transactions;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Accepting;
using ActorDist.Core.Consensus.Collection;
using ActorDist.Core.Recipes;
using ActorDist.Core.StateMachines;
using ActorDist.Management.Palettes;
using Akka.Actor;
using Akka.Event;
using Xunit;

namespace ActorDist.Cluster.Tests.Registers;

/// <summary>A node's tables and budgets, each filled to its bound and one past it.</summary>
[FullTier]
public sealed class NodeLimitSpec(NodeLimitSpec.SharedNodes shared) : IClassFixture<NodeLimitSpec.SharedNodes>
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private RegisterNode Node => shared.Nodes["n1"];

    [Theory]
    [InlineData(32, 1, false, true)]
    [InlineData(33, 1, false, false)]
    [InlineData(31, 1, true, true)]
    [InlineData(16, 65_536, false, true)]
    [InlineData(17, 65_536, false, false)]
    public async Task A_transaction_at_its_limits_writes_all_or_nothing(int registers, int bytes, bool isNamed, bool fits)
    {
        var keys = Enumerable.Range(0, registers).Select(i => $"{registers}-{isNamed}-{i}-".PadRight(503, 'x')).ToArray();
        var puts = keys.Select(key => new TransactionOperation(TransactionOperationKind.Put, key, new byte[bytes]));

        var request = new TransactionRequest([], [.. puts], []) { Name = isNamed ? "named" : null };
        if (registers > TransactionRequest.MaxRegisters)
            await Assert.ThrowsAsync<FormatException>(() => Node.Transactions.ExecuteAsync(request));
        else
            Assert.Equal(fits ? OutcomeKind.Done : OutcomeKind.Failed, (await Node.Transactions.ExecuteAsync(request)).Outcome);

        foreach (var key in keys)
            Assert.Equal(fits, (await Node.Registers.GetAsync(key)).IsOk);
    }

    [Fact]
    public async Task More_transactions_than_a_register_has_read_locks_all_commit()
    {
        await Node.Registers.PutAsync("shared", "x"u8.ToArray());

        var answers = await Task.WhenAll(Enumerable.Range(0, 60).Select(i => shared.Nodes[$"n{(i % 3) + 1}"].Transactions.ExecuteAsync(
            new TransactionRequest([new("shared", Exists: true)], [new(TransactionOperationKind.Increment, $"own{i}", Delta: 1)], []))));

        Assert.All(answers, answer => Assert.True(answer.Outcome == OutcomeKind.Done, answer.Error));
        Assert.True((await Node.Registers.PutAsync("shared", "y"u8.ToArray())).IsOk);
    }

    [Fact]
    public async Task More_sessions_than_one_register_holds_are_opened_and_renewed_together()
    {
        var opened = await Task.WhenAll(
            Enumerable.Range(0, RecipeLimits.MaxSessions + 1).Select(_ => Node.Recipes.OpenAsync(TimeSpan.FromHours(1), "many")));
        var sessions = opened.Select(one => one.Session!.Value).ToArray();
        Assert.Distinct(sessions);
        await Node.Recipes.CloseAsync(sessions[^1]);

        Assert.Equal([sessions[^1]], (await Node.Recipes.RenewAsync(sessions)).Lost);
    }

    [Fact]
    public async Task A_node_full_of_documents_opens_another_after_one_is_closed()
    {
        var directory = Node.Part<ActorSystem>().ActorOf(DocumentDirectory.Props(_ => Props.Create(() => new Document())));
        var open = await Task.WhenAll(Enumerable.Range(0, DocumentDirectory.MaxOpen).Select(i => OpenAsync($"{i}")));
        Assert.DoesNotContain(open, reply => reply is DocumentProtocol.Refused);
        Assert.IsType<DocumentProtocol.Refused>(await OpenAsync("more"));
        Assert.Equal(open[0], await OpenAsync("0"));

        directory.Tell(new DocumentProtocol.Idle("0"), (IActorRef)open[0]);

        Assert.IsNotType<DocumentProtocol.Refused>(await OpenAsync("more"));

        Task<object> OpenAsync(string name) => directory.Ask<object>(
            new DocumentReader(name, directory).Opening("s", "w", seen: null), Eventually.Patience, Cancel);
    }

    [Fact]
    public async Task A_slow_document_reader_is_disconnected_and_never_sees_a_gap()
    {
        using var reader = new DocumentReader("note", ActorRefs.Nobody);
        var readers = new DocumentReaders();
        readers.Add(Guid.NewGuid(), "s", reader.Opening("s", "w", seen: null).Events);
        var events = Enumerable.Range(0, DocumentReader.MaxWaiting + 1).Select(DocumentEvent (i) => new DocumentOpened(default, $"{i}")).ToArray();
        Array.ForEach(events, readers.Tell);
        Assert.True(reader.Events.TryRead(out _));
        readers.Tell(new DocumentDeleted());

        Assert.Equal(events[1..^1], await reader.Events.ReadAllAsync(Cancel).ToArrayAsync(Cancel).AsTask().WaitAsync(Eventually.Patience, Cancel));
    }

    [Fact]
    public async Task The_log_keeps_its_newest_rows_and_marks_a_truncated_one()
    {
        var log = Node.Part<ActorSystem>().ActorOf(LogMemory.Props());
        log.Tell(new Info("test", GetType(), "oldest"));
        for (var i = 1; i <= LogMemory.Capacity; i++)
            log.Tell(new Info("test", GetType(), new string('x', LogRow.MaxMessage + (i / LogMemory.Capacity))));

        var rows = (await log.Ask<CommandResponse>(new LogMemory.Peek(int.MaxValue), Eventually.Patience, Cancel)).Msg.Split('\n');

        Assert.Equal(LogMemory.Capacity, rows.Length);
        Assert.DoesNotContain(rows, row => row.EndsWith("oldest", StringComparison.Ordinal));
        Assert.Single(rows, row => row.EndsWith("x...", StringComparison.Ordinal));
    }

    [Fact]
    public void More_tombstones_than_can_be_watched_are_all_collected()
    {
        const int Tombstones = 152_000;
        var (listed, ripe) = (0, 0);
        var watch = new TombstoneWatch(
            (_, limit) =>
            {
                var keys = Enumerable.Range(listed, Math.Min(limit, Tombstones - listed)).Select(i => new RegisterKey($"register/{i}")).ToList();
                listed += keys.Count;
                return (keys.ConvertAll(key => new StoredKey(key, new Tombstone(key, 2, OpId.None), [])), keys.Count > 0 ? keys[^1] : null);
            },
            age: 200);
        for (var now = 0; now < 1000; now++)
        {
            ripe += watch.Step(now, Tombstones).Count;
            Assert.InRange(listed - ripe, 0, 151_000);
        }

        Assert.Equal(Tombstones, ripe);
    }

    [Fact]
    public void Promises_without_a_write_are_all_counted_even_beyond_the_tracking_limit()
    {
        var promises = new BarePromises();
        for (var i = 0; i < 40_000; i++)
            promises.Saved(new RegisterKey($"register/{i}"), RegisterRecord.Empty);
        promises.Check();

        Assert.Equal(40_000, promises.Check());
    }

    /// <summary>These limits are sizes. On a busy machine, the largest operations would reach the usual timeout first.</summary>
    public sealed class SharedNodes : IAsyncLifetime
    {
        internal RegisterNodes Nodes { get; private set; } = null!;

        public async ValueTask InitializeAsync() => Nodes = await RegisterNodes.StartAsync(
            3, Cancel, RegisterNodes.Settings with { OperationTimeout = Eventually.Patience }, machines: [.. RecipeMachines.All]);

        public ValueTask DisposeAsync() => Nodes.DisposeAsync();
    }

    private sealed class Document : UntypedActor
    {
        protected override void OnReceive(object message) => Sender.Tell(Self);
    }
}
