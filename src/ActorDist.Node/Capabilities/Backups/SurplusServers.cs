using ActorDist.Autoscale.Cloud;
using ActorDist.Autoscale.Convergence.Running;
using ActorDist.Autoscale.Doors;
using ActorDist.Autoscale.Groups;
using ActorDist.Cluster.Backups;
using ActorDist.Cluster.Registers;

namespace ActorDist.Node.Capabilities;

/// <summary>Compares each restored group's desired size with the cloud's list.</summary>
internal sealed class SurplusServers(IGroupRecords records, ScalingGroups groups, ICloud? cloud = null) : ISurplusServers
{
    private const int Page = 16;

    public async Task<IReadOnlyList<string>> FindAsync(CancellationToken cancellation)
    {
        List<string> found = [];
        if (cloud is null)
            return found;
        try
        {
            for (var page = await records.ListAsync("", Page); page.Count > 0; page = await records.ListAsync(page[^1], Page))
                found.AddRange((await Task.WhenAll(page.Select(DescribeAsync)).WaitAsync(cancellation)).OfType<string>());
        }
        catch (QuorumUnavailableException e)
        {
            throw new BackupException($"The scaling groups cannot be read: {e.Message}", e);
        }

        return found;

        async Task<string?> DescribeAsync(string group) =>
            await groups.ReadAsync(group) is { Fence: >= RestoredGroups.FirstRestoredEpoch, Status: not GroupStatus.Deleting } state
            && (await RestoredGroups.ServersAsync(cloud, group)).Count is var servers && servers > state.Desired
                ? $"'{state.Configuration.Name}' ({group}) has {servers} servers and requires {state.Desired}"
                : null;
    }
}
