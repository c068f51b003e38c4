using System.Collections.Immutable;
using Akka.Actor;
using Akka.DistributedData;
using Akka.Persistence;
using Akka.Persistence.Journal;

// An application that knows nothing of the hooks. Each message holds the number of its request, which only the test reads.
namespace ActorDist.Agent.Probe;

/// <summary>A sharded, persistent entity that handles one order at a time, and stashes the others.</summary>
public sealed class Cart : ReceivePersistentActor, IWithTimers
{
    private IActorRef? _customer;

    public Cart(string id)
    {
        PersistenceId = id;
        var cluster = Akka.Cluster.Cluster.Get(Context.System);
        var replicator = DistributedData.Get(Context.System).Replicator;
        Command<Order>(_ => _customer is not null, _ => Stash.Stash());
        Command<Order>(order =>
        {
            _customer = Sender;
            Context.ActorSelection("/user/pricers").Tell(new Quote(order.N));
        });
        Command<Priced>(priced => Persist(new Placed(priced.N), placed => replicator.Tell(Dsl.Update(
            new GCounterKey(id), GCounter.Empty, new WriteAll(TimeSpan.FromMinutes(1)), placed, counter => counter.Increment(cluster)))));
        Command<UpdateSuccess>(success =>
            Timers.StartSingleTimer("settle", new Settle(((Placed)success.Request).N), TimeSpan.FromMilliseconds(1)));
        Command<Settle>(settle =>
        {
            // A new top-level actor queues its first messages until it has started.
#pragma warning disable AK1008
            Context.System.ActorOf(Props.Create<Clerk>()).Tell(new Receipt(settle.N), _customer);
#pragma warning restore AK1008
            _customer = null;
            Stash.UnstashAll();
        });
    }

    public override string PersistenceId { get; }

    public ITimerScheduler Timers { get; set; } = null!;
}

public sealed class Pricer : ReceiveActor
{
    public Pricer(string tax) => ReceiveAsync<Quote>(async quote =>
    {
        await Task.Delay(1 + (quote.N % 3));
        Context.ActorSelection(tax).Tell(quote, Sender);
    });
}

public sealed class Tax : ReceiveActor
{
    public Tax()
    {
        var rates = Context.ActorOf(Props.Create<Rates>());
        Receive<Quote>(quote => rates.Forward(quote));
        Receive<Poison>(_ => throw new InvalidOperationException("Poisoned."));
        Receive<Spin>(spin => spin.Left > 0, spin => Self.Forward(new Spin(spin.Left - 1)));
        Receive<Spin>(_ => Sender.Tell(new Done(0)));
    }
}

public sealed class Rates : ReceiveActor
{
    public Rates() => Receive<Quote>(quote => { _ = Task.Delay(1 + (quote.N % 7)).PipeTo(Sender, success: () => new Priced(quote.N)); });
}

/// <summary>Answers, and stops with a message in its mailbox.</summary>
public sealed class Clerk : ReceiveActor
{
    public Clerk() => Receive<Receipt>(receipt =>
    {
        Self.Tell(new Late(receipt.N));
        Context.Stop(Self);
        Sender.Tell(new Done(receipt.N));
    });
}

/// <summary>Finishes its writes out of order, as a database does.</summary>
public sealed class UnorderedJournal : AsyncWriteJournal
{
    private int _writes;

    public override Task ReplayMessagesAsync(
        IActorContext context,
        string persistenceId,
        long fromSequenceNr,
        long toSequenceNr,
        long max,
        Action<IPersistentRepresentation> recoveryCallback) => Task.CompletedTask;

    public override Task<long> ReadHighestSequenceNrAsync(string persistenceId, long fromSequenceNr, CancellationToken cancellationToken) =>
        Task.FromResult(0L);

    protected override Task DeleteMessagesToAsync(string persistenceId, long toSequenceNr, CancellationToken cancellationToken) =>
        Task.CompletedTask;

    protected override async Task<IImmutableList<Exception>> WriteMessagesAsync(
        IEnumerable<AtomicWrite> messages, CancellationToken cancellationToken)
    {
        await Task.Delay(Interlocked.Increment(ref _writes) % 3 == 0 ? 20 : 1, cancellationToken).ConfigureAwait(false);
        return null!;
    }
}

public sealed record Order(int N);

public sealed record Quote(int N);

public sealed record Priced(int N);

public sealed record Placed(int N);

public sealed record Settle(int N);

public sealed record Receipt(int N);

public sealed record Done(int N);

public sealed record Late(int N);

public sealed record Huge(int N, string Text);

public sealed record Poison(int N);

public sealed record Spin(int Left);

/// <summary>A class with collections, and with a field whose own text hides a secret.</summary>
public sealed class Strange(int n)
{
    public int N => n;

    public IReadOnlyList<Late> Items { get; } = new List<Late> { new(n) };

    public IDictionary<string, int> Prices { get; } = new Dictionary<string, int>(StringComparer.Ordinal) { ["tea"] = 3 };

    public Card Card { get; } = new("4111");
}

public sealed record Card(string Number)
{
    public override string ToString() => "a card";
}
