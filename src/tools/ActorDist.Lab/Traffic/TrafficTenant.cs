using ActorDist.Harness.Clients;
using ActorDist.Harness.Requests;
using ActorDist.Lab.Cloud;

namespace ActorDist.Lab.Traffic;

/// <summary>Creates and deletes the groups of generated traffic. All runs share one tenant, so each finds what the last one left.</summary>
/// <param name="nextNode">Chooses the node for each call.</param>
internal sealed class TrafficTenant(Func<NodeClient> nextNode)
{
    public const string Name = "actordist-traffic";

    private static readonly TimeSpan DeletionTimeout = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);

    private static readonly object Launch = new
    {
        Server = new
        {
            FlavorRef = "small",
            ImageRef = "base",
            Metadata = new Dictionary<string, string>(StringComparer.Ordinal) { [CloudLedger.LedgerOnlyKey] = "true" },
        },
    };

    /// <summary>Why the latest failed call failed.</summary>
    public string? LastError { get; private set; }

    private GroupClient Groups => new(nextNode().Address, Name);

    /// <summary>Creates an empty group whose servers get no process. Returns its TENANT/NAME, or null after a failure.</summary>
    public async Task<string?> TryCreateAsync(string name, CancellationToken cancellation)
    {
        try
        {
            await Groups.CreateAsync(name, ScalingAudit.MaxGroupSize, changes: [], key: name, Launch, cancellation);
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
