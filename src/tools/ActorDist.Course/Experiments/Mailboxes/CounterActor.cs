using Akka.Actor;

namespace ActorDist.Course.Experiments.Mailboxes;

/// <summary>Increments a counter, finishing each message's task before it takes the next message.</summary>
internal sealed class CounterActor : ReceiveActor
{
    public CounterActor(SharedCounter counter)
    {
        ReceiveAsync<Increment>(_ => counter.IncrementAsync());
        Receive<Get>(_ => Sender.Tell(counter.Value));
    }

    public static Props Props(SharedCounter counter) => Akka.Actor.Props.Create(() => new CounterActor(counter));

    /// <summary>Add one.</summary>
    public sealed record Increment
    {
        public static Increment Message { get; } = new();
    }

    /// <summary>Answers the count.</summary>
    public sealed record Get
    {
        public static Get Message { get; } = new();
    }
}
