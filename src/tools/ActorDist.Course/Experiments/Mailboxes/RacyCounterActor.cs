using Akka.Actor;

namespace ActorDist.Course.Experiments.Mailboxes;

/// <summary>A mutant of <see cref="CounterActor"/> that takes the next message before the increment has finished.</summary>
internal sealed class RacyCounterActor : ReceiveActor
{
    public RacyCounterActor(SharedCounter counter)
    {
        Receive<CounterActor.Increment>(message => { _ = counter.IncrementAsync(); });
        Receive<CounterActor.Get>(_ => Sender.Tell(counter.Value));
    }

    public static Props Props(SharedCounter counter) => Akka.Actor.Props.Create(() => new RacyCounterActor(counter));
}
