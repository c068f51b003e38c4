using ActorDist.Harness.Runs;
using Akka.Actor;
using Akka.Configuration;

namespace ActorDist.Course.Experiments.Mailboxes;

/// <summary>
/// Runs the same increment code from many senders, first directly and then through an actor. The direct senders share one thread, so they
/// interleave on any machine. A single thread gives no mutual exclusion across awaits.
/// </summary>
internal sealed class EventLoop : ISimulatedExperiment
{
    private const int Senders = 8;
    private const int IncrementsEach = 2000;
    private const int All = Senders * IncrementsEach;
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);
    private readonly Func<SharedCounter, Props> _actor;

    public EventLoop()
        : this(CounterActor.Props)
    {
    }

    /// <summary>Uses a custom actor that handles the same messages.</summary>
    public EventLoop(Func<SharedCounter, Props> actor) => _actor = actor;

    /// <inheritdoc/>
    public string Name => "event-loop";

    /// <inheritdoc/>
    public string Claim => "A counter incremented by many senders through an actor is exact; the same code on shared state loses increments.";

    /// <inheritdoc/>
    public string Explanation =>
        "On shared state, another sender can run between the read and the write of an increment. An actor finishes one message "
        + "before it starts the next.";

    /// <inheritdoc/>
    public IReadOnlyDictionary<string, ISimulatedExperiment> Mutants => new Dictionary<string, ISimulatedExperiment>(StringComparer.Ordinal)
    {
        ["next message before the last one's task has ended"] = new EventLoop(RacyCounterActor.Props),
    };

    /// <inheritdoc/>
    public async Task<Finding> RunAsync(RunRecorder run, int seed, CancellationToken cancellation)
    {
        run.Phase("shared-state");
        var shared = new SharedCounter();
        var turns = new ConcurrentExclusiveSchedulerPair().ExclusiveScheduler;
        await Task.Factory.StartNew(
            () => Task.WhenAll(Enumerable.Range(0, Senders).Select(_ => IncrementAsync(shared))), cancellation, TaskCreationOptions.None, turns).Unwrap();
        run.Say("shared", $"{Senders} senders made {All} increments. The counter is {shared.Value}, and up to {shared.MostInside} "
            + "increments ran concurrently");

        run.Phase("actor");
        var (counter, count) = (new SharedCounter(), 0L);
        var system = ActorSystem.Create("event-loop", ConfigurationFactory.ParseString("akka { loglevel = ERROR, stdout-loglevel = ERROR }"));
        try
        {
            var actor = system.ActorOf(_actor(counter));
            await Task.WhenAll(Enumerable.Range(0, Senders).Select(_ => Task.Run(() => Send(actor), cancellation)));
            // The query queues behind all increments in the mailbox.
            count = await actor.Ask<long>(CounterActor.Get.Message, Patience, cancellation);
        }
        catch (AskTimeoutException)
        {
            return Finding.Unknown($"the actor did not answer within {Patience.TotalSeconds:0} s");
        }
        finally
        {
            await system.Terminate();
        }

        run.Say(
            "actor", $"{Senders} senders sent {All} increments. The counter is {count}, and at most {counter.MostInside} ran at a time");
        (string, long)[] counts =
        [
            ("increments each way", All), ("counted by shared state", shared.Value), ("lost by shared state", All - shared.Value),
            ("at once in shared state", shared.MostInside), ("counted by the actor", count), ("at once in the actor", counter.MostInside),
        ];
        return count != All ? Finding.Violated($"the actor was sent {All} increments and counted {count}", counts)
            : counter.MostInside > 1 ? Finding.Violated($"{counter.MostInside} increments ran concurrently in the actor", counts)
            : shared.Value == All ? Finding.Unknown("no two increments overlapped, so shared state lost nothing", counts)
            : Finding.Held(counts);
    }

    private static async Task IncrementAsync(SharedCounter counter)
    {
        for (var i = 0; i < IncrementsEach; i++)
            await counter.IncrementAsync();
    }

    private static void Send(IActorRef actor)
    {
        for (var i = 0; i < IncrementsEach; i++)
            actor.Tell(CounterActor.Increment.Message);
    }
}
