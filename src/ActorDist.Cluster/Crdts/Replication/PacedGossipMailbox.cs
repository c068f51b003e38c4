using ActorDist.Cluster.AkkaBindings;
using ActorDist.Cluster.Crdts.Recovery;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Storage;
using Akka.Actor;
using Akka.Cluster;
using Akka.Configuration;
using Akka.Dispatch;
using Akka.Dispatch.MessageQueues;
using Akka.DistributedData;

namespace ActorDist.Cluster.Crdts.Replication;

/// <summary>
/// A replicator mailbox that drops gossip work as directed by <see cref="GossipPace"/> and <see cref="WalkPace"/>. A longer
/// <c>gossip-interval</c> would also slow down small data sets. Configured in <c>akka.cluster.distributed-data.paced-dispatcher</c>.
/// </summary>
internal sealed class PacedGossipMailbox(Settings settings, Config config) : MailboxType(settings, config), IProducesMessageQueue<PacedGossipMailbox.PacedQueue>
{
    /// <inheritdoc/>
    public override IMessageQueue Create(IActorRef owner, ActorSystem system)
    {
        var self = Akka.Cluster.Cluster.Get(system).SelfUniqueAddress;
        var trace = new ReplicatorTrace(owner, system);
        return new PacedQueue(self, GossipPace.Get(system), DurableKeys.Get(system), trace, PruningHold.Get(system));
    }

    /// <summary>Scheduled messages must be unwrapped first.</summary>
    internal static Walk? WalkOf(object message) => ReplicatorWire.KindOf(WrappedMessage.Unwrap(message)) switch
    {
        ReplicatorWire.Kind.GossipTick => Walk.Gossip,
        ReplicatorWire.Kind.DeltaPropagationTick => Walk.Deltas,
        ReplicatorWire.Kind.Status => Walk.Status,
        _ => null,
    };

    internal sealed class PacedQueue(
        UniqueAddress self, GossipPace pace, DurableKeys keys, ReplicatorTrace? trace = null, PruningHold? hold = null)
        : UnboundedDequeMessageQueue, IMessageQueue
    {
        private readonly WalkPace _walks = new();

        void IMessageQueue.Enqueue(IActorRef receiver, Envelope envelope)
        {
            if (PreviousProcess.IsSubjectOf(envelope.Message, self) || hold?.Blocks(envelope.Message) is true)
                return;

            trace?.Received(envelope);
            if (WalkOf(envelope.Message) is not { } walk || (walk is not Walk.Gossip || pace.Tick()) && _walks.Admits(walk, keys.Count))
                Enqueue(receiver, new Envelope(CorrectingMailbox.Correct(envelope.Message), envelope.Sender));
        }

        bool IMessageQueue.TryDequeue(out Envelope envelope)
        {
            if (!TryDequeue(out envelope))
                return false;
            if (envelope.Message is Update)
                _walks.Updated();
            else if (WalkOf(envelope.Message) is { } walk)
                _walks.Taken(walk);
            return true;
        }
    }
}
