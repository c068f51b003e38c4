using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Quorum.Channel;
using ActorDist.Cluster.Quorum.Storing;
using ActorDist.Cluster.Registers.Replication;
using Akka.Actor;

namespace ActorDist.Cluster.Quorum.Actors;

/// <summary>Starts the quorum actors under <c>/user/quorum</c> and decides what happens if one fails.</summary>
internal sealed class QuorumSupervisor(
    QuorumActors node, QuorumStore store, IQuorumChannel channel, ReplicaEngine registers, NodeDirectory directory) : ReceiveActor
{
    public const string Name = "quorum";

    /// <summary>The replica blocks in fsync, so it has its own thread.</summary>
    public const string Hocon = $"{ReplicaDispatcher} {{ type = PinnedDispatcher, throughput = 1000 }}";

    private const string ReplicaDispatcher = "akka.actor.quorum-replica-dispatcher";

    protected override void PreStart()
    {
        var memory = new CoordinatorActor.Memory(node.Options.Incarnation);
        node.Started(
            Context.ActorOf(Props.Create(() => new CoordinatorActor(node, memory)), "coordinator"),
            Context.ActorOf(Props.Create(() => new ReplicaActor(node, store, channel)).WithDispatcher(ReplicaDispatcher), "replica"));
        Context.ActorOf(Props.Create(() => new RingKeeper(registers, node, directory)), "ring");
    }

    protected override SupervisorStrategy SupervisorStrategy() => new Strategy(node);

    protected override void PostStop() => node.Stopped();

    private sealed class Strategy(QuorumActors node) : OneForOneStrategy
    {
        protected override Directive Handle(IActorRef child, Exception exception)
        {
            // The coordinator and the ring keeper store nothing, so they can start afresh.
            if (!child.Equals(node.Replica) && exception is not ActorInitializationException)
                return Directive.Restart;

            // Stop the node instead of restarting the actor. After a failed fsync the disk's contents are unknown, and only a node restart
            // reads them again.
            node.Stopped();
            node.Options.OnFatal(exception);
            return Directive.Stop;
        }
    }
}
