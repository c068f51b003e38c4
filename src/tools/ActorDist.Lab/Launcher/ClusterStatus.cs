using ActorDist.Harness.Clients;
using ActorDist.Harness.Cloud;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Applications;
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
        var regions = witness is null ? null : (await Witness.ShardsAsync(home, witness, cancellation))?.Regions;
        var oldCode = OldCode.NodesOf(home);
        var coordinators = home.Spec.App is null ? [view?.OldestName] : await AppCoordinatorsAsync(home, cancellation);
        return
        [
            .. home.Nodes.Select(node => Of(node, views) with
            {
                Shards = regions?.FirstOrDefault(region => string.Equals(region.Name, node.Name, StringComparison.Ordinal))?.Shards.Count,
                IsCoordinator = node.State != NodeState.Ended && coordinators.Contains(node.Name, StringComparer.Ordinal),
                RunsOldCode = oldCode.Contains(node.Name, StringComparer.Ordinal),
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

    private static async Task<string?[]> AppCoordinatorsAsync(ClusterHome home, CancellationToken cancellation)
    {
        var reports = await Task.WhenAll(home.Running.Select(node => AppReport.ReadAsync(node.Spec.Http, cancellation)));
        return [.. reports.Where(report => report is { RunsCoordinator: true }).Select(report => report!.Node)];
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
            $"{node.Spec.Host}:{node.Spec.AppPort ?? node.Spec.HttpPort}",
            node.Spec.AppPort is null ? $"{node.Spec.Host}:{node.Spec.Http2Port}" : null,
            node.IsMember ? $"{node.Spec.Host}:{node.Spec.PbmPort}" : null,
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
/// <param name="Http2">The same routes over HTTP/2 without TLS. Null for an application.</param>
/// <param name="Pbm">Its command host. Null for a part of an application that is no member.</param>
/// <param name="ResidentMebibytes">Resident memory in MiB, if alive.</param>
internal sealed record NodeStatus(
    string Name,
    int? Pid,
    NodeState Process,
    string? Member,
    bool? Reachable,
    string Address,
    string Http,
    string? Http2,
    string? Pbm,
    double? ResidentMebibytes)
{
    /// <summary>The number of request shards that it runs. Null if its shard region did not answer.</summary>
    public int? Shards { get; init; }

    /// <summary>Whether it runs a shard coordinator, as the oldest member does.</summary>
    public bool IsCoordinator { get; init; }

    /// <summary>Whether the code has changed since its process was built or started.</summary>
    public bool RunsOldCode { get; init; }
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
