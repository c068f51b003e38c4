using Akka.Actor;

namespace ActorDist.Cluster.Events.Gathering;

/// <summary>Serves this node's events to other nodes. It is stateless, because each request carries its position.</summary>
public sealed class EventSource : ReceiveActor
{
    /// <summary>The actor's name under /user, the same on every node.</summary>
    public const string Name = "event-source";

    /// <summary>Created through <see cref="Props"/>.</summary>
    public EventSource(NodeEventLog log)
    {
        var buffer = new NodeEvent[EventProtocol.MaxBatch];
        Receive<EventProtocol.Pull>(pull =>
        {
            var count = pull == ClockOnly ? 0 : log.Read(pull.Incarnation == log.Incarnation ? pull.After : 0, buffer);
            Sender.Tell(new EventProtocol.Batch(log.Node, log.Incarnation, log.Clock, buffer[..count]));
        });
    }

    /// <summary>Asks only for the Lamport time. Nodes of 0.1.868 and earlier also send their oldest events.</summary>
    internal static EventProtocol.Pull ClockOnly { get; } = new(Incarnation: -1, After: 0);

    /// <summary>The actor's props.</summary>
    /// <param name="log">This node's events.</param>
    public static Props Props(NodeEventLog log) => Akka.Actor.Props.Create(() => new EventSource(log)).WithDeploy(Deploy.Local);
}
