using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Requests.Records;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Registers;
using Akka.Actor;

namespace ActorDist.Autoscale.Requests.Compatibility;

/// <summary>The parts of the request protocol that this cluster can use. Some become available during a rolling upgrade.</summary>
/// <param name="MayClaim">Whether every node can finish a <see cref="RequestClaim"/>.</param>
/// <param name="MayCheckNames">Whether every node accepts <see cref="GroupCommand.Scale.ExpectedName"/>.</param>
/// <param name="SingleRecord">See <see cref="ScalingRequestSettings.SingleRecord"/>.</param>
/// <param name="CountsUptime">False if the consensus may be an application's own, which does not count periods of uptime.</param>
internal sealed record RequestFeatures(Func<bool> MayClaim, Func<bool> MayCheckNames, bool SingleRecord, bool CountsUptime)
{
    /// <summary>Works with nodes of any version.</summary>
    public static RequestFeatures None { get; } = new(() => false, () => false, SingleRecord: false, CountsUptime: false);

    public static RequestFeatures Of(ActorSystem system, NodeDirectory directory, IReplicas replicas, ScalingRequestSettings settings) =>
        new(
            new UpgradeGate(system, directory, replicas).IsOpen,
            () => directory.AllSpeak(NodeDescription.WireOfGroupNames),
            settings.SingleRecord,
            CountsUptime: true);

    /// <summary>The command for a request's group. A group rejects it if it no longer has the name that the client gave.</summary>
    public GroupCommand.Scale ScaleCommand(CommandStamp stamp, RequestTarget target) =>
        new(stamp, target.Effect.Change) { ExpectedName = MayCheckNames() ? target.Name : null };
}
