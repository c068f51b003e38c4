using Akka.Actor;

namespace PlainAkka;

/// <summary>Sends a read (Load) or a write (Store) to all replicas. Each replies with the values that it has afterwards.</summary>
public sealed class QuorumRequest(object request, ActorPath[] replicas, IActorRef client) : UntypedActor, IWithTimers
{
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(3);

    public ITimerScheduler Timers { get; set; } = null!;

    public static Props Props(object request, ActorPath[] replicas, IActorRef client) =>
        Akka.Actor.Props.Create(() => new QuorumRequest(request, replicas, client));

    protected override void PreStart()
    {
        Timers.StartSingleTimer("timeout", new TimedOut(), Timeout);
        foreach (var replica in replicas)
            Context.ActorSelection(replica).Tell(request);
    }

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case Siblings siblings:
                // The replicas are copies of each other, so the fastest one answers for all.
                Finish(new Found([.. siblings.Writes.Select(write => write.Value).Order()], siblings.Clock()));
                break;
            case TimedOut:
                Finish(new Unknown("Too few replicas answered."));
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    private void Finish(object reply)
    {
        client.Tell(reply);
        Context.Stop(Self);
    }

    private sealed record TimedOut;
}
