using System.Diagnostics;
using System.Text.Json;
using ActorDist.Lab.Experiments;
using ActorDist.Lab.Nemeses;
using ActorDist.Lab.Nemeses.Links;
using ActorDist.Lab.Runs;
using ActorDist.Lab.Soak.Workloads;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Soak;

/// <summary>One round: workloads beside one another, faults, the heal, progress, the last reads, and the judges.</summary>
/// <param name="cluster">The running cluster, all of it whole.</param>
/// <param name="plan">What is to happen.</param>
/// <param name="run">The round's clock, and what is kept of it.</param>
/// <param name="progress">Told what happens.</param>
internal sealed class SoakRound(SoakCluster cluster, RoundPlan plan, RunRecorder run, SoakProgress progress)
{
    private static readonly TimeSpan Quiet = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan StartPatience = TimeSpan.FromSeconds(25);
    private static readonly TimeSpan ProgressPatience = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan MendPatience = TimeSpan.FromMinutes(6);
    private static readonly TimeSpan EndPatience = TimeSpan.FromSeconds(90);
    private static readonly TimeSpan FinishPatience = TimeSpan.FromSeconds(120);

    /// <summary>For each part of the end of a round that was stopped.</summary>
    private static readonly TimeSpan StoppedPatience = TimeSpan.FromSeconds(8);

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(50);

    private readonly List<(string Name, ISoakWorkload Workload)> _workloads =
    [
        .. plan.Workloads.Select(name => (name, SoakWorkloads.All[name](
            new WorkloadPlace(cluster.Home.Nodes, cluster.Home.Cloud!, run, name, plan.Seed)))),
    ];

    private string? _trouble;
    private string? _stuck;
    private TimeSpan? _progress;

    /// <summary>Does it; one that is stopped is judged by what was done until then.</summary>
    /// <param name="stop">Ends it early.</param>
    public async Task<RoundResult> RunAsync(CancellationToken stop)
    {
        run.Phase("starting");
        await TryAsync(
            "a workload could not start", StartPatience, token => Task.WhenAll(_workloads.Select(each => each.Workload.StartAsync(token))));
        var main = (From: Seconds, To: Seconds);
        if (_trouble is null)
        {
            using var end = new CancellationTokenSource();
            var working = Task.WhenAll(_workloads.Select(each => each.Workload.RunAsync(end.Token)));
            main = await BreakAndMendAsync(stop);
            await end.CancelAsync();
            await TryAsync("a workload did not finish", Bound(EndPatience, stop), token => working.WaitAsync(token));
            run.Phase("reading");
            progress.Doing($"reading {Names.Of(plan.Workloads)}");
            if (_stuck is null)
            {
                await TryAsync(
                    "the final state could not be read",
                    Bound(FinishPatience, stop),
                    token => Task.WhenAll(_workloads.Select(each => each.Workload.FinishAsync(token))));
            }
        }

        run.Phase("judging");
        progress.Doing("judging");
        if (stop.IsCancellationRequested)
            _trouble ??= Finding.Stopped;
        var judged = await Task.Run(() => _workloads.ConvertAll(each => WorkloadResult.Of(each.Name, each.Workload, run)), CancellationToken.None);
        return new RoundResult(plan, judged, run.Faults, main) { Progress = _progress, Stuck = _stuck, Trouble = _trouble };
    }

    private double Seconds => run.Now / 1e9;

    private async Task<(double From, double To)> BreakAndMendAsync(CancellationToken stop)
    {
        var from = Seconds;
        try
        {
            run.Phase("before");
            await Task.Delay(Quiet, stop);
            run.Phase("faults");
            from = Seconds;
            await BreakAsync(stop);
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // What is broken is mended, and what was done until now is judged.
        }

        var to = Seconds;
        run.Phase("healing");
        progress.Doing("healing");
        if (stop.IsCancellationRequested)
            _trouble ??= Finding.Stopped;
        await MendAsync(Bound(MendPatience, stop), CancellationToken.None);
        if (_stuck is null && !stop.IsCancellationRequested)
            await ProgressAsync(stop);
        return (from, to);
    }

    private async Task BreakAsync(CancellationToken stop)
    {
        var faulty = new FaultyCluster(cluster.Home, cluster.Links, run);
        foreach (var planned in plan.Faults)
        {
            await Task.Delay(planned.After, stop);
            progress.Doing($"{string.Join(" and ", planned.Nemeses)} for {planned.For.TotalSeconds:0.0} s");
            try
            {
                await faulty.MakeAsync(Draw(planned), planned.For, AnsweredFromNow, stop);
            }
            catch (UnsafeNodeException e)
            {
                _stuck = e.Message;
            }
            catch (ClusterException e)
            {
                // What could not be made is said in the run; what could not be ended is mended below, or the round is violated.
                run.Say("trouble", $"{string.Join(" and ", planned.Nemeses)}: {e.Message}");
            }

            // Nodes that a fault has made end themselves are there again before the next one.
            if (_stuck is null)
                await MendAsync(MendPatience, stop);
            if (_stuck is not null || _trouble is not null)
                return;
        }
    }

    /// <summary>The faults, no two of the same node.</summary>
    private List<Fault> Draw(PlannedFault planned)
    {
        var random = new Random(planned.Seed);
        var nodes = cluster.Home.Nodes.Select(node => node.Name).ToArray();
        random.Shuffle(nodes);
        return
        [
            .. planned.Nemeses.Select(KnownNemeses.Of).Select((nemesis, index) =>
                nemesis.Draw(nemesis.IsOfLinks ? nodes : [.. nodes.Where((_, place) => place % planned.Nemeses.Count == index)], random)),
        ];
    }

    /// <summary>Whether each kind of operation for which a majority is enough has been answered since now.</summary>
    private Func<bool> AnsweredFromNow()
    {
        var before = (
            from each in _workloads
            where each.Workload.NeedsMajorityOnly
            from kind in each.Workload.Kinds
            select (each.Workload, Kind: kind, Answered: each.Workload.AnsweredOf(kind))).ToList();
        return () => before.TrueForAll(each => each.Workload.AnsweredOf(each.Kind) > each.Answered);
    }

    private async Task MendAsync(TimeSpan patience, CancellationToken stop)
    {
        using var bound = CancellationTokenSource.CreateLinkedTokenSource(stop);
        bound.CancelAfter(patience);
        try
        {
            if (await cluster.MendAsync(bound.Token) is { } lost)
                run.Observed(BrokenLinks.AllLinks, lost);
            run.EveryFaultEnded();
        }
        catch (ClusterException e)
        {
            _stuck = $"the cluster did not recover after all faults were healed: {e.Message}";
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            _trouble ??= $"the cluster had not recovered after {patience.TotalSeconds:0} s";
        }
    }

    private async Task ProgressAsync(CancellationToken stop)
    {
        run.Phase("after");
        var (clock, before) = (Stopwatch.StartNew(), _workloads.ConvertAll(each => each.Workload.Answered));
        try
        {
            var went = await Polling.UntilAsync(
                _ => Task.FromResult(_workloads.Index().All(each => each.Item.Workload.Answered > before[each.Index])), ProgressPatience, Interval, stop);
            if (!went)
            {
                var silent = _workloads.Index().First(each => each.Item.Workload.Answered <= before[each.Index]).Item.Name;
                _stuck = $"{silent} made no progress for {ProgressPatience.TotalSeconds:0} s after all faults were healed";
                return;
            }

            _progress = clock.Elapsed;
            await Task.Delay(Quiet, stop);
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // Stopped before it could be seen.
        }
    }

    /// <summary>What the laboratory cannot do leaves the round open.</summary>
    private async Task TryAsync(string otherwise, TimeSpan patience, Func<CancellationToken, Task> action)
    {
        using var bound = new CancellationTokenSource(patience);
        try
        {
            await action(bound.Token);
        }
        catch (Exception e) when (e is HttpRequestException or ClusterException or OperationCanceledException or InvalidOperationException or IOException or JsonException)
        {
            _trouble ??= e is OperationCanceledException ? $"{otherwise} within {patience.TotalSeconds:0} s" : $"{otherwise}: {e.Message}";
        }
    }

    private static TimeSpan Bound(TimeSpan patience, CancellationToken stop) => stop.IsCancellationRequested ? StoppedPatience : patience;
}
