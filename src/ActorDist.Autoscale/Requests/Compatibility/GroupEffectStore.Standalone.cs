using ActorDist.Autoscale.Requests;
using ActorDist.Autoscale.Requests.Compatibility;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Registers;
using Akka.Actor;

namespace ActorDist.Autoscale.Doors;

// For applications that create ScalingGroups themselves. A node uses RequestServices instead.
public sealed partial class GroupEffectStore
{
    /// <summary>Creates a store that works with nodes of any version.</summary>
    /// <param name="effects">Stores the effects.</param>
    /// <param name="groups">The groups. From now on, their keyed scale commands also recognise this store's requests.</param>
    /// <param name="consensus">The replicated state machines.</param>
    /// <param name="settings">Says how long idempotency keys are kept.</param>
    /// <param name="time">The clock.</param>
    public GroupEffectStore(
        RegisterEffectStore effects, ScalingGroups groups, IConsensus consensus, RegisterSettings settings, TimeProvider time)
        : this(effects, groups.Store, consensus, settings, time, RequestFeatures.None) => Guard(groups, consensus, time);

    /// <summary>Creates a store that batches requests while all nodes of the cluster support that.</summary>
    public GroupEffectStore(
        RegisterEffectStore effects,
        ScalingGroups groups,
        IConsensus consensus,
        RegisterSettings settings,
        TimeProvider time,
        ActorSystem system,
        NodeDirectory directory,
        IReplicas replicas,
        ScalingRequestSettings requests)
        : this(effects, groups.Store, consensus, settings, time, RequestFeatures.Of(system, directory, replicas, requests)) =>
        Guard(groups, consensus, time);

    private void Guard(ScalingGroups groups, IConsensus consensus, TimeProvider time) =>
        groups.AddGuard(new RequestIdGuard(groups.Store, consensus, time, async effect => (await WriteAsync(effect)).Error).CheckAsync);
}
