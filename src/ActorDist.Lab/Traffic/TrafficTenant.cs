using ActorDist.Testbed.Clients;
using ActorDist.Testbed.Processes;
using ActorDist.Testbed.Requests;

namespace ActorDist.Lab.Traffic;

/// <summary>Creates and deletes the groups of generated traffic. All runs share one tenant, so each finds what the last one left.</summary>
/// <param name="nextNode">Chooses the node for each call.</param>
internal sealed class TrafficTenant(Func<NodeClient> nextNode)
{
    public const string Name = "actordist-traffic";

    private static readonly TimeSpan DeletionTimeout = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);

    /// <summary>Why the latest failed call failed.</summary>
    public string? LastError { get; private set; }

    private GroupClient Groups => new(nextNode().Address, Name);

    /// <summary>The most groups that fit into the cloud beside its other servers.</summary>
    /// <exception cref="ClusterException">Not even one fits, or the cloud does not answer.</exception>
    public static async Task<int> CapacityAsync(CloudProcess? cloud, CancellationToken cancellation)
    {
        if (cloud?.Spec.Servers is not { Limit: var limit })
            return TrafficGroups.MaxGroups;

        int free;
        try
        {
            var totals = await cloud.Client.TotalsAsync(cancellation);
            free = (int)Math.Max(0, limit - totals.Servers);
        }
        catch (HttpRequestException e)
        {
            throw new ClusterException("The cloud does not answer, so its free capacity is unknown. Start it with: cluster.sh up", e);
        }

        if (free < TrafficGroups.MaxSize)
        {
            throw new ClusterException(
                $"Traffic needs {TrafficGroups.MaxSize} free servers, but the limit of {limit} real servers leaves {free}. "
                + "Remove some servers, or restart the cluster with a higher --max-servers.");
        }

        return Math.Min(free / TrafficGroups.MaxSize, TrafficGroups.MaxGroups);
    }

    /// <summary>Creates an empty group whose servers join no load balancer. Returns its TENANT/NAME, or null after a failure.</summary>
    public async Task<string?> TryCreateAsync(string name, CancellationToken cancellation)
    {
        try
        {
            await Groups.CreateAsync(name, ScalingAudit.MaxGroupSize, changes: [], key: name, cancellation);
            return $"{Name}/{name}";
        }
        catch (HttpRequestException e)
        {
            LastError = e.Message;
            return null;
        }
    }

    /// <summary>Deletes all groups, and waits a while for their servers to go. Prints a warning if some remain.</summary>
    public async Task DeleteGroupsAsync(CancellationToken cancellation)
    {
        using var bound = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        bound.CancelAfter(DeletionTimeout);
        var deleting = new HashSet<string>(StringComparer.Ordinal);
        try
        {
            while (!await TryDeleteAsync(deleting, bound.Token))
                await Task.Delay(Interval, bound.Token);
        }
        catch (OperationCanceledException)
        {
            var reason = LastError ?? "The cluster is still deleting their servers.";
            await Console.Error.WriteLineAsync($"Warning: some groups of the tenant {Name} are not gone yet. {reason}");
        }
    }

    private async Task<bool> TryDeleteAsync(HashSet<string> deleting, CancellationToken cancellation)
    {
        try
        {
            var groups = await Groups.ListAsync(cancellation);
            await Task.WhenAll(groups.Where(id => !deleting.Contains(id)).Select(id => Groups.DeleteAsync(id, cancellation)));
            deleting.UnionWith(groups);
            LastError = null;
            return groups.Count == 0;
        }
        catch (HttpRequestException e)
        {
            LastError = e.Message;
            return false;
        }
    }
}
