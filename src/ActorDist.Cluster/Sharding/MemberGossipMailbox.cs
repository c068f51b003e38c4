using ActorDist.Cluster.AkkaBindings;
using ActorDist.Cluster.Membership;
using Akka.Actor;
using Akka.Configuration;
using Akka.Dispatch;
using Akka.Dispatch.MessageQueues;

namespace ActorDist.Cluster.Sharding;

/// <summary>The mailbox of the replicator that holds the shard allocation. It lets only members start an exchange of gossip.</summary>
/// <remarks>
/// Akka addresses this gossip by host and port alone. A restarted node that has formed another Akka cluster would answer its former
/// peers with a newer allocation. Their next coordinator would then give the running shards second owners.
/// </remarks>
internal sealed class MemberGossipMailbox(Settings settings, Config config)
    : MailboxType(settings, config), IProducesMessageQueue<MemberGossipMailbox.MemberQueue>
{
    /// <inheritdoc/>
    public override IMessageQueue Create(IActorRef owner, ActorSystem system) => new MemberQueue(Akka.Cluster.Cluster.Get(system));

    internal sealed class MemberQueue(Akka.Cluster.Cluster cluster) : UnboundedDequeMessageQueue, IMessageQueue
    {
        void IMessageQueue.Enqueue(IActorRef receiver, Envelope envelope)
        {
            if (PreviousProcess.IsSubjectOf(envelope.Message, cluster.SelfUniqueAddress))
                return;

            var startsExchange = ReplicatorWire.KindOf(envelope.Message) is ReplicatorWire.Kind.Status;
            if (!startsExchange || cluster.HasMemberAt(envelope.Sender.Path.Address))
                Enqueue(receiver, envelope);
        }
    }
}
