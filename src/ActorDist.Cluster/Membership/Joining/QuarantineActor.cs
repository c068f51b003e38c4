using Akka.Actor;
using Akka.Cluster;
using Akka.Event;
using Akka.Remote;

namespace ActorDist.Cluster.Membership.Joining;

/// <summary>
/// Has a node start again that is quarantined before it knows of a membership. The others took it in, their welcome was lost or late, and they removed it
/// as unreachable: they take no connection of this start any more, and nothing of Akka ends a node that is in no cluster.
/// </summary>
internal sealed class QuarantineActor : ReceiveActor
{
    /// <summary>The actor's name under /user.</summary>
    public const string Name = "quarantine";

    /// <summary>Made by <see cref="Props"/>.</summary>
    public QuarantineActor(Action<Exception> onFatal)
    {
        Receive<ClusterEvent.IMemberEvent>(_ => Context.Stop(Self));
        Receive<ThisActorSystemQuarantinedEvent>(quarantine =>
        {
            var by = quarantine.RemoteAddress;
            onFatal(new StartAgainException(
                $"The node is restarting to rejoin the cluster: {by.Host}:{by.Port} removed it before its join completed."));
            Context.Stop(Self);
        });
    }

    /// <summary>The actor's props.</summary>
    /// <param name="onFatal">Lets the node start again.</param>
    public static Props Props(Action<Exception> onFatal) => Akka.Actor.Props.Create(() => new QuarantineActor(onFatal)).WithDeploy(Deploy.Local);

    /// <inheritdoc/>
    protected override void PreStart()
    {
        Akka.Cluster.Cluster.Get(Context.System).Subscribe(Self, ClusterEvent.SubscriptionInitialStateMode.InitialStateAsEvents, typeof(ClusterEvent.IMemberEvent));
        Context.System.EventStream.Subscribe<ThisActorSystemQuarantinedEvent>(Self);
    }

    /// <inheritdoc/>
    protected override void PostStop()
    {
        Akka.Cluster.Cluster.Get(Context.System).Unsubscribe(Self);
        Context.System.EventStream.Unsubscribe(Self);
    }
}
