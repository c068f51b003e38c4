using System.Diagnostics;
using ActorDist.Harness.Clients;

namespace ActorDist.Harness.Requests;

/// <summary>
/// Compares the totals that groups keep (<c>GET /v1/groups</c>) with the sum of the requests' own records (<c>GET /v1/requests</c>).
/// It suits groups that only get requests to add servers, under the name that the totals show.
/// </summary>
/// <param name="groups">The names of the groups to check.</param>
/// <param name="open">The requests whose outcome is unknown. A group may have applied one that has no record.</param>
internal sealed class TotalsAudit(IEnumerable<string> groups, IReadOnlyList<ScalingRequest> open)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(200);

    /// <summary>Call it after the last attempt. Returns the first difference, or null.</summary>
    /// <exception cref="HttpRequestException">The node did not answer in time.</exception>
    public async Task<string?> RunAsync(NodeClient node, CancellationToken cancellation)
    {
        var clock = Stopwatch.StartNew();
        while (true)
        {
            try
            {
                // A group applies a request before it is recorded, so the totals are read last.
                var records = await node.EffectsAsync(cancellation);
                return Compare(records, await node.GroupsAsync(cancellation));
            }
            catch (HttpRequestException) when (clock.Elapsed < Timeout)
            {
                await Task.Delay(Interval, cancellation);
            }
        }
    }

    /// <summary>Returns the first difference, or null.</summary>
    public string? Compare(IReadOnlyList<ScalingRequest> records, IReadOnlyList<GroupView> totals)
    {
        var recorded = records.ToLookup(request => request.GroupId, StringComparer.Ordinal);
        var possible = records.Union(open).ToLookup(request => request.GroupId, StringComparer.Ordinal);
        foreach (var group in groups)
        {
            var least = Sum(group, recorded[group]);
            var most = Sum(group, possible[group]);
            var shown = totals.FirstOrDefault(row => string.Equals(row.GroupId, group, StringComparison.Ordinal)) ?? Sum(group, []);
            var isCountRight = least.Requests <= shown.Requests && shown.Requests <= most.Requests;
            var isSumRight = least.Capacity <= shown.Capacity && shown.Capacity <= most.Capacity;
            if (!isCountRight || !isSumRight)
            {
                return $"The totals of {group} show {shown.Requests} requests for {shown.Capacity} servers, "
                    + $"but its records show {least.Requests} for {least.Capacity}, and {most.Requests - least.Requests} more are open.";
            }
        }

        return null;
    }

    private static GroupView Sum(string group, IEnumerable<ScalingRequest> requests)
    {
        var changes = requests.Select(request => (long)request.Change).ToList();
        return new GroupView(group, changes.Sum(), changes.Count);
    }
}
