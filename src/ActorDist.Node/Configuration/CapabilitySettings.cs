using ActorDist.Autoscale.Cloud;
using ActorDist.Autoscale.Convergence.Running;
using ActorDist.Autoscale.Requests;
using ActorDist.Cluster.Clocks;
using ActorDist.Cluster.Crdts;
using ActorDist.Cluster.Faults;
using ActorDist.Cluster.Membership.Evidence;
using ActorDist.Cluster.Quorum;
using ActorDist.Cluster.Recipes;
using ActorDist.Cluster.Registers;
using Akka.Configuration;

namespace ActorDist.Node.Configuration;

/// <summary>The settings of the capabilities, for programs that need them together. In a node, each capability reads its own.</summary>
public sealed record CapabilitySettings(
    TakeoverSettings Takeover,
    ScalingRequestSettings Requests,
    RegisterSettings Registers,
    QuorumSettings Quorum,
    RecipeSettings Recipes,
    CrdtSettings Crdts,
    CloudSettings Cloud,
    ConvergenceSettings Convergence,
    NodeClock Clock,
    FaultSettings Faults)
{
    /// <summary>Reads and validates the settings.</summary>
    public static CapabilitySettings From(Config config) => new(
        TakeoverSettings.From(config),
        ScalingRequestSettings.From(config),
        RegisterSettings.From(config),
        QuorumSettings.From(config),
        RecipeSettings.From(config),
        CrdtSettings.From(config),
        CloudSettings.From(config),
        ConvergenceSettings.From(config),
        NodeClock.From(config),
        FaultSettings.From(config));
}
