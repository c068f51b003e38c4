using ActorDist.Cluster.Membership;
using ActorDist.Core;
using Akka.Actor;
using Akka.Cluster.Tools.Singleton;
using Akka.Configuration;
using Akka.Dispatch;
using Akka.Dispatch.MessageQueues;

namespace ActorDist.Cluster.Sharding;

/// <summary>Akka's default mailbox, except that a singleton manager hears only the managers of its own cluster.</summary>
/// <remarks>
/// Akka addresses a request for a hand-over by host and port alone. A restarted node that has formed another Akka cluster would give its
/// shard coordinator to a former peer, and never start it again. Sharding has no setting for the mailbox of its managers.
/// </remarks>
internal sealed class SingletonGuardMailbox(Settings settings, Config config)
    : MailboxType(settings, config), IProducesMessageQueue<UnboundedMessageQueue>
{
    /// <inheritdoc/>
    public override IMessageQueue Create(IActorRef owner, ActorSystem system) =>
        IsManager(owner) ? new ManagerQueue(Akka.Cluster.Cluster.Get(system)) : new UnboundedMessageQueue();

    private static bool IsManager(IActorRef owner) =>
        owner is ActorRefWithCell { Underlying.Props: { } props } && props.Type == typeof(ClusterSingletonManager);

    private sealed class ManagerQueue(Akka.Cluster.Cluster cluster) : UnboundedMessageQueue, IMessageQueue
    {
        void IMessageQueue.Enqueue(IActorRef receiver, Envelope envelope)
        {
            if (envelope.Message is not IClusterSingletonMessage || cluster.HasMemberAt(envelope.Sender.Path.Address))
                Enqueue(receiver, envelope);
            else
                BranchProbe.Reached(RareBranch.ForeignHandOverDropped);
        }
    }
}
