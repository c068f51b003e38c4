using ActorDist.Core.Consensus;
using ActorDist.Lab.Runs;
using ActorDist.Lab.Soak.Workloads;
using ActorDist.SimulationHost.Faults;

namespace ActorDist.SimulationHost.Checks.Failover;

/// <summary>Checks that each shard has one owner, and that the survivors run all shards and answer for them in time.</summary>
internal sealed class ShardMonitor(RunRecorder run, NodeMonitor monitor, FailoverTimes times)
{
    private const double ProbeInterval = 1, AnswerSeconds = 10;

    private readonly Dictionary<string, double> _lastSeen = new(StringComparer.Ordinal);
    private readonly Dictionary<string, double> _sharedSince = new(StringComparer.Ordinal);
    private readonly Dictionary<Incarnation, double> _lastPaused = [];
    private List<Incarnation> _survivors = [];
    private double _due, _lastFailover, _lastSilent;
    private double? _lostAt;
    private int _remaining;

    public bool IsSuspended { get; set; }

    public bool HasSecondOwner => _sharedSince.Count > 0;

    private double Now => run.Now / 1e9;

    /// <summary>Suspends the deadlines for a failover that begins now.</summary>
    public void Allow(double seconds) => (_due, _lastFailover) = (Math.Max(_due, Now + seconds), Now);

    public void Sample(List<Incarnation> running, List<Incarnation> survivors, Configuration replicas)
    {
        if (_survivors.Except(survivors).Any())
            (_lostAt, _remaining) = (Now, survivors.Count);
        // Only crash evidence can meet a deadline this soon after the loss of a node that is still away.
        if (Now > _due && survivors.Count == _remaining && Now - _lostAt - FailoverTimes.ShardMove is > 0 and < 1)
            monitor.Checks.Add("evidence");
        _survivors = survivors;
        monitor.Checks.Add("shards", isWaived: Now <= _due);
        foreach (var paused in running.Where(each => each.Node.Machine.IsPaused && !survivors.Contains(each)))
            _lastPaused[paused] = Now;
        if (survivors.Exists(a => survivors.Exists(b => a != b && LinkWatch.IsSilent(a.Node, b.Node))))
            _lastSilent = Now;
        foreach (var each in running.Where(each => each.HasOutlivedMajority(running)))
            monitor.Faults.Begin(Exemption.OutlivedMajority, each.Name).Dispose();
        var owners = running.SelectMany(each => each.RunningShards, (owner, shard) => (owner, shard))
            .ToLookup(each => each.shard, each => each.owner, StringComparer.Ordinal);
        foreach (var shard in survivors.Take(1).SelectMany(each => each.ExpectedShards))
        {
            _lastSeen.TryAdd(shard, Now);
            var sharedSince = _sharedSince.Remove(shard, out var since) ? since : Now;
            if (owners[shard].FirstOrDefault(survivors.Contains) is { } owner)
            {
                _lastSeen[shard] = Now;
                if (owners[shard].FirstOrDefault(other => other != owner && MustHaveYielded(other)) is not { } second)
                    continue;
                _sharedSince[shard] = sharedSince;
                if (!MayStillShare(sharedSince, owner, second))
                    monitor.Report("shards", second.Name, $"and {owner.Name} both run the shard {shard}");
            }
            else if (Now > _due && Now > MoveDeadline(_lastSeen[shard]))
            {
                monitor.Report("shards", $"the shard {shard}", $"has not run in the connected majority for {Now - _lastSeen[shard]:0.0} s");
            }
        }

        // Whether the other node must have stopped its shards by now. One that was paused or does not know of the majority cannot, and
        // fencing covers those cases.
        bool MustHaveYielded(Incarnation other) => Now - _lastPaused.GetValueOrDefault(other, double.MinValue) > times.Stop
            && other.Replicas.Epoch == replicas.Epoch && ExpectedSurvivors.Of([survivors.FindAll(other.HasMet)], replicas).Count > 0;
    }

    /// <summary>
    /// Keeps reading request IDs through a node. Each read needs the shard's owner and a majority of the replicas. Never returns.
    /// </summary>
    public async Task ProbeAsync(SimulatedNode node)
    {
        for (var (number, since) = (0, Now); ; await MachineFaults.SleepAsync(ProbeInterval))
        {
            var id = $"probe-{node.Name}-{number}";
            if (!MustServe() || await node.Client.OwnerAnswersAsync(id, TimeSpan.FromSeconds(ProbeInterval * 2), CancellationToken.None))
                (number, since) = (number + 1, Now);
            else if (MustServe() && Now > Deadline(since))
                monitor.Report("failover", node.Name, $"is in the connected majority, but could not read {id} for {Now - since:0} s");
        }

        // Each break of a flapping link extends the deadline, but not for ever.
        double Deadline(double since) => Math.Min(Math.Max(since, _due) + AnswerSeconds, since + (2 * times.Recovery));

        bool MustServe() => !IsSuspended && run.CurrentPhase is "faults" or "outage"
            && _survivors.Exists(each => each.Node == node && each.IsUp)
            && !_survivors.Exists(each => monitor.Faults.Waives(Exemption.StalledDisk, each.Name));
    }

    /// <summary>The coordinator has just started the shard, so only a later failover can keep it from answering the first owner.</summary>
    private bool MayStillShare(double since, params Incarnation[] owners) =>
        (Now <= MoveDeadline(since) || (_lastFailover >= since && Now <= _due))
        && owners.Where(_survivors.Contains).Any(owner => monitor.Faults.Waives(Exemption.LostAllocation, owner.Name));

    /// <summary>
    /// A move needs messages between the survivors, so its time counts from their last interruption or loss of a member. The limit for a
    /// partition bounds it.
    /// </summary>
    private double MoveDeadline(double lastSeen)
    {
        var interrupted = Math.Max(_lastSilent, _survivors.Max(each => monitor.Faults.Latest("reset", each.Name)) / 1e9);
        var began = Math.Max(lastSeen, _lostAt ?? 0);
        return Math.Min(Math.Max(began, interrupted) + FailoverTimes.ShardMove, lastSeen + times.Recovery - times.Silence);
    }
}
