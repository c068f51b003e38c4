using Akka.Actor;

namespace PlainAkka;

/// <summary>
/// Sends one message to all replicas and merges the replies of a majority. Any two majorities overlap, so a read sees each acknowledged
/// write. That requires a fixed list of replicas, not the current members.
/// </summary>
public sealed class QuorumRequest(object request, ActorPath[] replicas, IActorRef client) : UntypedActor, IWithTimers
{
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(3);

    private Siblings _merged = Siblings.None;
    private int _replies;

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
                _merged = _merged.Merge(siblings);
                if (++_replies > replicas.Length / 2)
                    Finish(new Found([.. _merged.Writes.Select(write => write.Value).Order()], _merged.Clock()));
                break;
            case TimedOut:
                Finish(new Unknown($"Only {_replies} of {replicas.Length} replicas answered."));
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
