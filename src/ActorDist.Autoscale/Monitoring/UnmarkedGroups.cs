using System.Collections.Concurrent;
using ActorDist.Autoscale.Cloud;
using ActorDist.Cluster.Health;

namespace ActorDist.Autoscale.Monitoring;

/// <summary>The groups whose servers had no owner's mark when this node last listed them.</summary>
/// <param name="listingInterval">How often reconciliation lists each group.</param>
/// <param name="time">The clock.</param>
internal sealed class UnmarkedGroups(TimeSpan listingInterval, TimeProvider time)
{
    private const string Check = "cloud-marks";
    private const int MostNamed = 10;

    /// <summary>A pass over many groups takes minutes. After that, the group was deleted, or another node lists it.</summary>
    private readonly TimeSpan _lifetime = TimeSpan.FromMinutes(10) + listingInterval;

    private readonly ConcurrentDictionary<string, long> _listedAt = new(StringComparer.Ordinal);

    public void Record(string group, CloudListing listing)
    {
        if (listing.Error is not null)
            return;

        if (listing.IsUnmarked)
            _listedAt[group] = time.GetTimestamp();
        else
            Forget(group);
    }

    public void Forget(string group) => _listedAt.TryRemove(group, out _);

    public IReadOnlyList<HealthFinding> Findings()
    {
        foreach (var outdated in _listedAt.Where(each => time.GetElapsedTime(each.Value) > _lifetime))
            _listedAt.TryRemove(outdated);

        var groups = _listedAt.Keys.Order(StringComparer.Ordinal).ToList();
        if (groups.Count == 0)
            return [];

        var more = groups.Count > MostNamed ? $", and {groups.Count - MostNamed} more" : "";
        return
        [
            new HealthFinding(
                Check,
                HealthStatus.Warning,
                $"No server of these groups has the cluster's ID: {string.Join(", ", groups.Take(MostNamed))}{more}. "
                + "'backup finish' cannot take them over.",
                "Allow the cloud credential to update server metadata, and unlock one server of each group."),
        ];
    }
}
