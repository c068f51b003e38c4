using ActorDist.Autoscale.Convergence.Running;
using ActorDist.Autoscale.Doors;
using ActorDist.Autoscale.Groups;
using ActorDist.Cluster.Backups;
using ActorDist.Cluster.Registers;

namespace ActorDist.Node.Capabilities;

/// <summary>Searches the recent history of every group.</summary>
internal sealed class RejectedResends(IGroupRecords records, ScalingGroups groups) : IRejectedResends
{
    private const int Page = 256;

    public async Task<IReadOnlyList<string>> FindAsync(long sinceMs, CancellationToken cancellation)
    {
        List<string> found = [];
        try
        {
            for (var page = await records.ListAsync("", Page); page.Count > 0; page = await records.ListAsync(page[^1], Page))
            {
                var states = await Task.WhenAll(page.Select(groups.ReadAsync)).WaitAsync(cancellation);
                found.AddRange(page.Where((_, i) => states[i]?.History.Activities.Any(IsRejection) == true));
            }
        }
        catch (QuorumUnavailableException e)
        {
            throw new BackupException($"The scaling groups cannot be read: {e.Message}", e);
        }

        return found;

        bool IsRejection(Activity activity) => activity.Outcome == GroupOutcome.CooldownNotMet && activity.AtMs >= sinceMs;
    }
}
