using Akka.Actor;
using Akka.Cluster;
using Akka.Event;
using Akka.Remote;

namespace ActorDist.Cluster.Membership.Joining;

/// <summary>
/// Restarts a node that is quarantined before its join completes. This happens if the Welcome message is lost or late and the others remove
/// the node as unreachable. They then reject this incarnation, but Akka does not stop a node that never joined.
/// </summary>
internal sealed class QuarantineActor : ReceiveActor
{
    /// <summary>The actor's name under /user.</summary>
    public const string Name = "quarantine";

    /// <summary>Created through <see cref="Props"/>.</summary>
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

    /// <summary>Creates the actor's props.</summary>
    /// <param name="onFatal">Restarts the node.</param>
    public static Props Props(Action<Exception> onFatal) =>
        Akka.Actor.Props.Create(() => new QuarantineActor(onFatal)).WithDeploy(Deploy.Local);

    /// <inheritdoc/>
    protected override void PreStart()
    {
        Akka.Cluster.Cluster.Get(Context.System)
            .Subscribe(Self, ClusterEvent.SubscriptionInitialStateMode.InitialStateAsEvents, typeof(ClusterEvent.IMemberEvent));
        Context.System.EventStream.Subscribe<ThisActorSystemQuarantinedEvent>(Self);
    }

    /// <inheritdoc/>
    protected override void PostStop()
    {
        Akka.Cluster.Cluster.Get(Context.System).Unsubscribe(Self);
        Context.System.EventStream.Unsubscribe(Self);
    }
}
