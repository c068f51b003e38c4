using ActorDist.Cluster.Events;
using ActorDist.Cluster.Registers;
using ActorDist.Management.Membership;
using ActorDist.Management.Overview;
using ActorDist.Management.Problems;
using Akka.Hosting;

namespace ActorDist.Cluster.Monitoring;

/// <summary>Adds the overview to a node.</summary>
internal static class OverviewRegistration
{
    /// <summary>
    /// Starts the actors that produce this node's report and collect those of all nodes. Requires a <see cref="ClusterOverview"/> service.
    /// </summary>
    public static AkkaConfigurationBuilder AddOverview(this AkkaConfigurationBuilder builder, OverviewSources sources) => builder
        .WithCustomSerializer("overview", [typeof(OverviewProtocol.IOverviewMessage)], system => new OverviewSerializer(system))
        .WithActors((system, _, services) =>
        {
            var (events, replicas) = (services.GetService<NodeEventLog>()!, services.GetService<IReplicas>()!);
            ProblemWatch.Of(system).LeaveToNodeDoctor();
            services.GetService<ClusterOverview>()!.Start(
                system, member => MemberNames.FromRole(member) ?? MemberNames.FromAddress(member.Address), Extend);

            NodeReport Extend(NodeReport report)
            {
                var set = replicas.View.Configuration;
                return report with
                {
                    Node = events.Node,
                    Incarnation = events.Incarnation,
                    RequestsUnderWay = sources.RequestsUnderWay(),
                    RequestsAnswered = sources.RequestsAnswered(),
                    EventsRecorded = events.Recorded,
                    ReplicasEpoch = set.Epoch,
                    Replicas = [.. set.Members.Select(member => member.Name).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)],
                };
            }
        });
}
