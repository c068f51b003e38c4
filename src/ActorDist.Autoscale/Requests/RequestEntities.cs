using ActorDist.Cluster.Events;
using ActorDist.Cluster.Storage;
using Akka.Actor;

namespace ActorDist.Autoscale.Requests;

/// <summary>Creates and counts a node's request entities. Idle passivation alone would let memory grow with the request rate.</summary>
internal sealed class RequestEntities(string owner, IEffectStore store, ScalingRequestSettings settings, NodeEventLog events)
{
    public const int MaxKept = 1000;

    private int _count;

    /// <summary>Whether an entity should stop as soon as it has answered.</summary>
    public bool AreTooMany => Volatile.Read(ref _count) > MaxKept;

    public INodeStorage? Storage { get; init; }

    public bool IsDiskFull => Storage?.Shortage is not null;

    public void Count(int change) => Interlocked.Add(ref _count, change);

    /// <summary>Uses a producer, because <c>Props.Create</c> evaluates an expression tree and uses reflection for each actor.</summary>
    public Props PropsOf(string requestId) =>
        Props.CreateBy(new Producer(() => new ScalingRequestActor(requestId, owner, store, settings, events) { Entities = this }));

    /// <summary>An entity outside any shard. Its creator stops it.</summary>
    public Props StandInPropsOf(string requestId) =>
        Props.CreateBy(new Producer(() => new ScalingRequestActor(requestId, owner, store, settings, events) { IsStandIn = true }));

    private sealed class Producer(Func<ActorBase> create) : IIndirectActorProducer
    {
        public Type ActorType => typeof(ScalingRequestActor);

        public ActorBase Produce() => create();

        public void Release(ActorBase actor)
        {
        }
    }
}
