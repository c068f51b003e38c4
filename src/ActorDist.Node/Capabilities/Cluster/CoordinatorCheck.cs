using ActorDist.Autoscale.Requests;
using Akka.Actor;
using Akka.Cluster.Sharding;

namespace ActorDist.Node.Capabilities.Cluster;

/// <summary>
/// Keeps a node out of service until its shard region has found the coordinator once. The coordinator runs on the oldest node, so asking
/// it every time would make all nodes unready while that one is silent.
/// </summary>
internal sealed class CoordinatorCheck(ActorSystem system)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(1);

    private volatile bool _hasFound;

    /// <summary>Returns why the node is not ready, or null.</summary>
    public async Task<string?> FaultAsync()
    {
        try
        {
            var region = ClusterSharding.Get(system).ShardRegion(ScalingRequestRegistration.TypeName);
            if (_hasFound || !CanHaveCoordinator())
                return null;

            if (!await HasCoordinatorAsync(region))
                return "The shard region has not found its coordinator.";

            _hasFound = true;
            return null;
        }
        catch (ArgumentException)
        {
            return "The shard region has stopped: the node was downed.";
        }
    }

    /// <summary>A region without a coordinator answers at once, with no regions. Otherwise it forwards the question.</summary>
    private static async Task<bool> HasCoordinatorAsync(IActorRef region)
    {
        try
        {
            var current = await region.Ask<CurrentRegions>(GetCurrentRegions.Instance, Timeout);
            return current.Regions.Count > 0;
        }
        catch (AskTimeoutException)
        {
            // The question was forwarded, to a coordinator that is silent now.
            return true;
        }
    }

    /// <summary>If no member has the sharding role, there is no coordinator to wait for. The doctor reports that.</summary>
    private bool CanHaveCoordinator()
    {
        var role = system.Settings.Config.GetString("akka.cluster.sharding.role");
        return string.IsNullOrEmpty(role) || Akka.Cluster.Cluster.Get(system).State.AllRoles.Contains(role);
    }
}
