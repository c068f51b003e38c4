using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.Groups;
using ActorDist.Cluster.Registers;

namespace ActorDist.Autoscale.Requests.Reporting;

/// <summary>Lists the <see cref="RequestTotals"/> of all groups, with one read for each group.</summary>
internal sealed class GroupCapacities(GroupReads reads, TotalsBackfill backfill)
{
    private const int ReadsAtOnce = 128;

    /// <summary>The groups that have applied a request, ordered by name. Every previously acknowledged request is included.</summary>
    /// <exception cref="QuorumUnavailableException">No quorum answered.</exception>
    public async Task<IReadOnlyList<GroupCapacity>> ListAsync()
    {
        List<GroupCapacity> groups = [];
        foreach (var some in (await reads.ListAllAsync(ScalingGroupStateMachine.KindName)).Chunk(ReadsAtOnce))
            groups.AddRange((await Task.WhenAll(some.Select(ReadAsync))).OfType<GroupCapacity>());

        var complete = await backfill.CompleteAsync(groups);
        return [.. complete.Where(group => group.Totals.Requests > 0).OrderBy(group => group.Name, StringComparer.Ordinal)];
    }

    private async Task<GroupCapacity?> ReadAsync(string group) =>
        await reads.ReadAsync(group) is { Status: not GroupStatus.Deleting } state ? GroupCapacity.Of(group, state) : null;
}
