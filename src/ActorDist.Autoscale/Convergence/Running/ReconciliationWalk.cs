using System.Collections.Frozen;
using ActorDist.Autoscale.Cloud;
using ActorDist.Autoscale.Convergence.Planning;
using ActorDist.Autoscale.Groups;
using ActorDist.Cluster.Registers;
using Akka.Actor;
using Akka.Event;
using static ActorDist.Autoscale.Convergence.Running.ConvergenceProtocol;

namespace ActorDist.Autoscale.Convergence.Running;

/// <summary>
/// Compares every group with the cloud, a few at a time, on the leader of the cluster. The comparison only reads, so it needs no epoch.
/// An owner is woken only if there is work for it, so idle groups have no actor and cause no writes.
/// </summary>
internal sealed class ReconciliationWalk : ReceiveActor, IWithTimers
{
    private const int Page = 500;
    private const int StepsPerSecond = 4;
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(Context.System);
    private readonly ConvergenceParts _parts;
    private readonly IActorRef _region;
    private Queue<string> _listed = new();

    /// <summary>
    /// The listing cursor, or null after the last page. It is kept while another node leads, so that frequent leader changes cannot prevent
    /// a pass from finishing.
    /// </summary>
    private string? _after;

    private long _began;

    public ReconciliationWalk(ConvergenceParts parts, IActorRef region)
    {
        _parts = parts;
        _region = region;
        ReceiveAsync<Step>(async step => Timers.StartSingleTimer(nameof(Step), step, await StepAsync()));
    }

    /// <inheritdoc />
    public ITimerScheduler Timers { get; set; } = null!;

    public static Props Props(ConvergenceParts parts, IActorRef region) =>
        Akka.Actor.Props.Create(() => new ReconciliationWalk(parts, region));

    /// <inheritdoc />
    protected override void PreStart() => Timers.StartSingleTimer(nameof(Step), new Step(), _parts.Settings.SweepInterval);

    /// <returns>The pause before the next step.</returns>
    private async Task<TimeSpan> StepAsync()
    {
        var settings = _parts.Settings;
        if (!_cluster.SelfAddress.Equals(_cluster.State.Leader) || _listed.Count == 0 && !await ListAsync())
            return settings.SweepInterval;

        var count = Math.Min(_listed.Count, Math.Max(1, settings.HealRate / StepsPerSecond));
        var started = _parts.Time.GetTimestamp();
        string[] groups = [.. Enumerable.Range(0, count).Select(_ => _listed.Dequeue())];
        var areIdle = await Task.Run(() => Task.WhenAll(groups.Select(IsIdleAsync)));
        foreach (var group in groups.Where((_, i) => !areIdle[i]))
            _region.Tell(new Wake(group));
        var pace = TimeSpan.FromSeconds(Math.Max(0, (double)count / settings.HealRate - _parts.Time.GetElapsedTime(started).TotalSeconds));
        var rest = settings.HealInterval - _parts.Time.GetElapsedTime(_began);
        return _listed.Count == 0 && _after is null && rest > pace ? rest : pace;
    }

    private async Task<bool> IsIdleAsync(string group)
    {
        try
        {
            if ((await _parts.Records.ReadAsync(group)).Goal is not { } goal)
                return false;
            using var bound = CloudErrors.Bound(_parts.Settings.HealInterval, CancellationToken.None);

            // No owner lists a paused group, but the doctor must learn whether its servers have the cluster's mark.
            if (goal is { IsPaused: true, IsHeld: false, Servers.Count: > 0 })
                await _parts.Cloud.ListAsync(group, bound.Token);
            if (goal.Schedules.Count > 0)
                return false;
            if (goal.IsPaused || goal.IsDirty || goal.HasErrors)
                return goal.IsPaused;
            var listing = await _parts.Cloud.ListAsync(group, bound.Token);
            var nowMs = listing.AtMs ?? _parts.Time.GetUtcNow().ToUnixTimeMilliseconds();
            return listing is { Error: null, OtherOwner: null }
                && !(listing.NeedsMarks && listing.Servers.Count > 0)
                && Phases(goal.Servers).ToHashSet().SetEquals(Phases(listing.Servers))
                && Planner.Plan(goal, listing.Servers, FrozenSet<string>.Empty, nowMs, _parts.Settings.Converger.Plan).IsConverged;
        }
        catch (Exception e)
        {
            // One group must not restart the walk, or the groups after it would never be reached.
            _log.Warning("Group {Group}: reconciliation failed, so its owner takes over: {Reason}", group, CloudErrors.Reason(e));
            return false;
        }

        static IEnumerable<(string, ServerPhase)> Phases(IReadOnlyList<CloudServer> servers) =>
            servers.Select(server => (server.Id, RegisterGroupRecords.PhaseOf(server)));
    }

    /// <returns>Whether a majority answered.</returns>
    private async Task<bool> ListAsync()
    {
        if (_after is null)
            _began = _parts.Time.GetTimestamp();
        try
        {
            var groups = await _parts.Records.ListAsync(_after ?? "", Page);
            (_listed, _after) = (new Queue<string>(groups), groups.Count == Page ? groups[^1] : null);
            return true;
        }
        catch (QuorumUnavailableException e)
        {
            _log.Warning("Cannot list groups for reconciliation, will retry: {Reason}", e.Message);
            return false;
        }
    }

    private sealed record Step : INoSerializationVerificationNeeded;
}
