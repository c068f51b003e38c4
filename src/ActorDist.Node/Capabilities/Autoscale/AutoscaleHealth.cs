using System.Diagnostics.Metrics;
using ActorDist.Autoscale.Cloud;
using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.Monitoring;
using ActorDist.Cluster.Health;
using ActorDist.Cluster.Registers;
using Akka.Actor;

namespace ActorDist.Node.Capabilities.Autoscale;

/// <summary>Reports the autoscaler to the doctor and the metrics. Every node reports its cloud calls, and the leader the groups.</summary>
internal sealed class AutoscaleHealth(
    IServiceProvider services, CloudSettings cloud, CloudCalls calls, UnmarkedGroups unmarked, TimeProvider time) : IDisposable
{
    /// <summary>The doctor waits 5 s for all checks of a node.</summary>
    private static readonly TimeSpan CountTimeout = TimeSpan.FromSeconds(2);

    /// <summary>The wait if a recent count can be reported instead. A summary, such as /v1/health, also waits for this check.</summary>
    private static readonly TimeSpan RecountTimeout = TimeSpan.FromMilliseconds(250);

    private readonly Meter _meter = new("ActorDist.Groups");
    private readonly Lazy<GroupCensus> _census = new(() => new GroupCensus(services.GetRequiredService<ScalingGroups>().Store.Reads, time));
    private volatile Akka.Cluster.Cluster? _cluster;

    private bool IsLeader => _cluster is { } cluster && cluster.SelfAddress.Equals(cluster.State.Leader);

    public void Start(ActorSystem system)
    {
        _cluster = Akka.Cluster.Cluster.Get(system);
        _meter.CreateObservableGauge("actordist.cloud.configured", () => cloud.IsConfigured ? 1 : 0, null, "1 if this node has a cloud");
        _meter.CreateObservableCounter("actordist.cloud.calls", calls.Measure, "{call}", "Cloud calls: done, refused or failed");
        Gauge("actordist.groups", totals => totals.Groups, "Scaling groups");
        Gauge("actordist.groups.failing", totals => totals.Failing, "Groups that cannot reach their desired size");
        Gauge("actordist.servers.desired", totals => totals.Desired, "The desired servers of all groups");
        Gauge("actordist.servers.active", totals => totals.Active, "The active servers of all groups");

        void Gauge(string name, Func<GroupTotals, long> value, string description) =>
            _meter.CreateObservableGauge(name, () => Measure(value), unit: null, $"{description}. Only the leader reports it");
    }

    /// <summary>A node that is not ready skips the groups, because listing them requires a quorum.</summary>
    public async Task<IReadOnlyList<HealthFinding>> FindingsAsync(bool isReady)
    {
        IReadOnlyList<HealthFinding> own = [.. calls.Findings(), .. unmarked.Findings()];
        return isReady && IsLeader ? [await GroupsAsync(), .. own] : own;
    }

    public void Dispose() => _meter.Dispose();

    private async Task<HealthFinding> GroupsAsync()
    {
        var recent = _census.Value.Recent;
        try
        {
            var totals = await _census.Value.RefreshAsync().WaitAsync(recent is null ? CountTimeout : RecountTimeout, time);
            return totals.Finding(cloud.IsConfigured);
        }
        catch (TimeoutException) when (recent is not null)
        {
            return recent.Finding(cloud.IsConfigured);
        }
        catch (Exception e) when (e is TimeoutException or QuorumUnavailableException)
        {
            var problem = e is TimeoutException ? "The groups are still being read." : $"The groups could not be read: {e.Message}";
            return new(GroupTotals.Check, HealthStatus.Warning, problem, "Run the doctor again.");
        }
    }

    /// <summary>A scrape cannot wait, so it gets the count that an earlier one started.</summary>
    private IEnumerable<Measurement<long>> Measure(Func<GroupTotals, long> value)
    {
        if (!IsLeader)
            yield break;
        _ = _census.Value.RefreshAsync();
        if (_census.Value.Latest is { } totals)
            yield return new Measurement<long>(value(totals));
    }
}
