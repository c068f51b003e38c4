using ActorDist.Harness.Clients;
using ActorDist.Harness.Cloud;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Timelines;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Launcher;

/// <summary>Looks at every node of a cluster.</summary>
internal static class ClusterStatus
{
    /// <summary>Returns the status of each node in order. An unresponsive node is described from its peers' views.</summary>
    public static async Task<IReadOnlyList<NodeStatus>> ReadAsync(ClusterHome home, CancellationToken cancellation)
    {
        MembersView[] views =
            [.. (await Task.WhenAll(home.Running.Select(node => Witness.MembersAsync(node, cancellation)))).OfType<MembersView>()];
        var (witness, view) = await Witness.FindAsync(home.Running, cancellation);
        var regions = witness is null ? null : (await Witness.ShardsAsync(witness, cancellation))?.Regions;
        return
        [
            .. home.Nodes.Select(node => Of(node, views) with
            {
                Shards = regions?.FirstOrDefault(region => string.Equals(region.Name, node.Name, StringComparison.Ordinal))?.Shards.Count,
                IsCoordinator = node.State != NodeState.Ended && string.Equals(view?.OldestName, node.Name, StringComparison.Ordinal),
            }),
        ];
    }

    /// <summary>Returns the simulated cloud's status, or null if there is no cloud.</summary>
    public static async Task<CloudStatus?> ReadCloudAsync(ClusterHome home, CancellationToken cancellation)
    {
        if (home.Cloud is not { } cloud)
        {
            return null;
        }

        var state = cloud.State;
        CloudTotals? totals = null;
        if (state == NodeState.Running)
        {
            try
            {
                totals = await cloud.Client.TotalsAsync(cancellation);
            }
            catch (HttpRequestException)
            {
                // Still list the cloud, without its totals.
            }
        }

        return new CloudStatus(
            state == NodeState.Ended ? null : cloud.Identity?.Pid,
            state,
            $"{NodeSpec.Loopback}:{cloud.Spec.Port}",
            totals?.Servers,
            totals?.Created,
            totals?.Refused,
            state == NodeState.Ended ? null : cloud.Identity?.ResidentMebibytes)
        {
            LoadBalancer = cloud.Spec.Servers?.Balancer,
        };
    }

    private static NodeStatus Of(NodeProcess node, MembersView[] views)
    {
        var state = node.State;
        var member = views.Select(view => view.Member(node.Name)).FirstOrDefault(m => m is not null);
        return new NodeStatus(
            node.Name,
            state == NodeState.Ended ? null : node.Identity?.Pid,
            state,
            member?.Status,
            member is null ? null : !views.Any(view => view.Suspects(node.Name)),
            node.Spec.Address,
            $"{node.Spec.Host}:{node.Spec.HttpPort}",
            $"{node.Spec.Host}:{node.Spec.Http2Port}",
            $"{node.Spec.Host}:{node.Spec.PbmPort}",
            state == NodeState.Ended ? null : node.Identity?.ResidentMebibytes);
    }
}

/// <summary>One node as the operating system and the cluster see it.</summary>
/// <param name="Name">n1, n2 ...</param>
/// <param name="Pid">The process ID, if alive.</param>
/// <param name="Process">Whether the process runs.</param>
/// <param name="Member">The member status, or null if no responding node knows it.</param>
/// <param name="Reachable">Whether no node suspects it. Null for a non-member.</param>
/// <param name="Address">Akka remoting.</param>
/// <param name="Http">Its HTTP routes.</param>
/// <param name="Http2">The same routes over HTTP/2 without TLS.</param>
/// <param name="Pbm">Its command host.</param>
/// <param name="ResidentMebibytes">Resident memory in MiB, if alive.</param>
internal sealed record NodeStatus(
    string Name,
    int? Pid,
    NodeState Process,
    string? Member,
    bool? Reachable,
    string Address,
    string Http,
    string Http2,
    string Pbm,
    double? ResidentMebibytes)
{
    /// <summary>The number of request shards that it runs. Null if its shard region did not answer.</summary>
    public int? Shards { get; init; }

    /// <summary>Whether it is the oldest member, which runs the shard coordinator.</summary>
    public bool IsCoordinator { get; init; }
}

/// <summary>The simulated cloud's process state and totals.</summary>
/// <param name="Pid">The process ID, if alive.</param>
/// <param name="Process">Whether the process runs.</param>
/// <param name="Http">Its HTTP routes.</param>
/// <param name="Servers">Existing servers, or null if the cloud did not answer.</param>
/// <param name="Created">Servers that were ever created.</param>
/// <param name="Refused">Calls rejected for a stale epoch.</param>
/// <param name="ResidentMebibytes">Resident memory in MiB, if alive.</param>
internal sealed record CloudStatus(
    int? Pid, NodeState Process, string Http, long? Servers, long? Created, long? Refused, double? ResidentMebibytes)
{
    /// <summary>The address of the real servers' load balancers, or null if servers are simulated.</summary>
    public Uri? LoadBalancer { get; init; }

    public override string ToString() =>
        $"cloud {Pid?.ToString() ?? "-"} {Process.ToString().ToLowerInvariant()} {Http}: {Servers?.ToString() ?? "-"} servers, "
        + $"{Created?.ToString() ?? "-"} ever created, {(Refused > 0 ? $"{Refused} calls of replaced owners refused, " : "")}"
        + $"{ResidentMebibytes?.ToString("0") ?? "-"} MiB{(LoadBalancer is null ? "" : $", load balancer {LoadBalancer}")}";
}
