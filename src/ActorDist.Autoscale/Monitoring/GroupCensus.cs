using ActorDist.Autoscale.GroupAccess;

namespace ActorDist.Autoscale.Monitoring;

/// <summary>
/// Totals the groups from the local replica, independently of their owners. It counts only on demand, so an unmonitored node does no work.
/// </summary>
internal sealed class GroupCensus(GroupReads reads, TimeProvider time)
{
    private const int Page = 500;
    private const int MinLifetimeSeconds = 5;

    /// <summary>A result lasts longer in a large fleet, so that polling causes at most this many reads.</summary>
    private const int ReadsPerSecond = 100;

    private static readonly TimeSpan Grace = TimeSpan.FromMinutes(2);

    private readonly Lock _gate = new();
    private Task<GroupTotals>? _count;
    private volatile GroupTotals? _latest;
    private long _endedAt;

    /// <summary>The result of the last count. Null if it failed, or none has ended.</summary>
    public GroupTotals? Latest => _latest;

    /// <summary>Like <see cref="Latest"/>, but null if it is too old to stand in for a count that is still running.</summary>
    public GroupTotals? Recent => time.GetElapsedTime(_endedAt) < Lifetime + Grace ? _latest : null;

    private TimeSpan Lifetime => TimeSpan.FromSeconds(_latest is { } last ? Math.Max(MinLifetimeSeconds, last.Groups / ReadsPerSecond) : 0);

    /// <summary>Returns a recent or running count, or starts one.</summary>
    public Task<GroupTotals> RefreshAsync()
    {
        lock (_gate)
        {
            if (_count is null || (_count.IsCompleted && time.GetElapsedTime(_endedAt) >= Lifetime))
                _count = Task.Run(CountAsync);
            return _count;
        }
    }

    private async Task<GroupTotals> CountAsync()
    {
        GroupTotals? complete = null;
        try
        {
            var totals = GroupTotals.None;
            for (var after = ""; await reads.ListAsync(after, Page) is [.., var last] page; after = last)
            {
                foreach (var id in page)
                    totals = await reads.PeekAsync(id) is { } group ? totals.Add(id, group) : totals;
            }

            return complete = totals;
        }
        finally
        {
            (_latest, _endedAt) = (complete, time.GetTimestamp());
        }
    }
}
