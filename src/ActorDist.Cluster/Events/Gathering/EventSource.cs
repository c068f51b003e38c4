using Akka.Actor;

namespace ActorDist.Cluster.Events.Gathering;

/// <summary>
/// Serves this node's events to other nodes. Each request carries its position. An <see cref="EventGatherer"/> that is up to date gets a
/// long poll: the reply waits for the next event.
/// </summary>
internal sealed class EventSource : ReceiveActor
{
    /// <summary>The actor's name under /user, the same on every node.</summary>
    public const string Name = "event-source";

    /// <summary>The length of a long poll, in gathering intervals. It ends before the gatherer repeats its request.</summary>
    private const int MaxWaits = 7;

    private readonly NodeEvent[] _buffer = new NodeEvent[EventProtocol.MaxBatch];
    private readonly NodeEventLog _log;

    /// <summary>Created through <see cref="Props"/>.</summary>
    public EventSource(NodeEventLog log)
    {
        _log = log;
        Receive<EventProtocol.Pull>(pull => Answer(new LongPoll(pull, Sender.Path.Name is EventGatherer.Name ? MaxWaits : 0)));
        Receive<LongPoll>(Answer);
    }

    /// <summary>Asks only for the Lamport time.</summary>
    internal static EventProtocol.Pull ClockOnly { get; } = new(Incarnation: -1, After: 0);

    /// <summary>The actor's props.</summary>
    /// <param name="log">This node's events.</param>
    public static Props Props(NodeEventLog log) => Akka.Actor.Props.Create(() => new EventSource(log)).WithDeploy(Deploy.Local);

    private void Answer(LongPoll poll)
    {
        var isSameRun = poll.Pull.Incarnation == _log.Incarnation;
        var count = poll.Pull == ClockOnly ? 0 : _log.Read(isSameRun ? poll.Pull.After : 0, _buffer);
        if (count == 0 && isSameRun && poll.WaitsLeft > 0)
            Context.System.Scheduler.ScheduleTellOnce(EventGatherer.Interval, Self, poll with { WaitsLeft = poll.WaitsLeft - 1 }, Sender);
        else
            Sender.Tell(new EventProtocol.Batch(_log.Node, _log.Incarnation, _log.Clock, _buffer[..count]));
    }

    private sealed record LongPoll(EventProtocol.Pull Pull, int WaitsLeft) : INoSerializationVerificationNeeded;
}
