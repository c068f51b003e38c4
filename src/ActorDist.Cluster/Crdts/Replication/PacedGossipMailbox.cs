using ActorDist.Cluster.Storage;
using Akka.Actor;
using Akka.Configuration;
using Akka.Dispatch;
using Akka.Dispatch.MessageQueues;

namespace ActorDist.Cluster.Crdts.Replication;

/// <summary>
/// The replicator's mailbox, which leaves out the ticks of anti-entropy that <see cref="GossipPace"/> does not want. A longer <c>gossip-interval</c> would
/// hold deltas back too. Named by <c>akka.cluster.distributed-data.paced-dispatcher</c>.
/// </summary>
internal sealed class PacedGossipMailbox(Settings settings, Config config) : MailboxType(settings, config), IProducesMessageQueue<PacedGossipMailbox.PacedQueue>
{
    /// <inheritdoc/>
    public override IMessageQueue Create(IActorRef owner, ActorSystem system) => new PacedQueue(GossipPace.Get(system));

    internal sealed class PacedQueue(GossipPace pace) : UnboundedDequeMessageQueue, IMessageQueue
    {
        void IMessageQueue.Enqueue(IActorRef receiver, Envelope envelope)
        {
            // Akka keeps the type to itself, and its scheduler wraps what it sends.
            if (WrappedMessage.Unwrap(envelope.Message).GetType().Name is not "GossipTick" || pace.Tick())
                Enqueue(receiver, envelope);
        }
    }
}
