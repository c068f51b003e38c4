using System.Diagnostics;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Reports;
using ActorDist.Harness.Runs;
using ActorDist.Harness.Verdicts;
using ActorDist.Testbed.Processes;

namespace ActorDist.NodeVerification.Soak;

/// <summary>Runs rounds on one cluster until the time limit, cancellation or a violation.</summary>
internal sealed class SoakRun(SoakOptions options, string folder, SoakProgress progress)
{
    /// <summary>The guarantee under test.</summary>
    public const string Claim =
        "Under concurrent workloads and faults, no acknowledged operation is lost, repeated or reordered, and the cluster recovers after "
        + "the heal.";

    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private readonly List<SoakRow> _rows = [];
    private readonly List<string> _effectiveNemeses = [];

    /// <summary>The rounds so far.</summary>
    public IReadOnlyList<SoakRow> Rounds => _rows;

    /// <summary>The path of the latest HTML report, if any.</summary>
    public string? Report { get; private set; }

    /// <summary>How long it has run.</summary>
    public TimeSpan Elapsed => _clock.Elapsed;

    /// <summary>Runs the soak.</summary>
    /// <param name="keep">Keeps logs and data regardless of the verdict.</param>
    /// <param name="stop">Stops early. The current round is still checked.</param>
    /// <exception cref="ClusterException">The cluster did not start.</exception>
    public async Task<(Verdict Verdict, string? Reason)> RunAsync(bool keep, CancellationToken stop)
    {
        OutputFolder.RequireOwn(SoakReport.PlaceIn(folder));
        var cluster = new SoakCluster(options, progress);
        var verdict = (Verdict: Verdict.Unknown, Reason: (string?)null);
        try
        {
            for (var seed = options.Seed; IsGoingOn(stop); seed = SoakSeeds.Next(seed))
                await RoundAsync(cluster, seed, stop);
            verdict = SoakVerdict.Of(_rows, stop.IsCancellationRequested, options.RequiredNemeses.Except(_effectiveNemeses, StringComparer.Ordinal));
        }
        finally
        {
            await cluster.DisposeAsync();
            if (verdict.Verdict == Verdict.Held && !keep)
                cluster.Delete();
            else
                await Console.Error.WriteLineAsync($"Node logs and data were kept in {cluster.Folder}");
        }

        return verdict;
    }

    /// <summary>The command line that reproduces a round.</summary>
    public string Again(int seed) => string.Join(' ', (string[])
    [
        Installation.Current.Hint("./scripts/lab.sh soak"),
        $"--rounds 1 --seed {seed} --nodes {options.Nodes} --fault-seconds {options.FaultTime.TotalSeconds:0}",
        .. options.Workloads.Count < Workloads.SoakWorkloads.Names.Count ? options.Workloads.Select(name => $"--workload {name}") : [],
        .. options.Nemeses.Count < KnownNemeses.All.Count ? options.Nemeses.Select(name => $"--nemesis {name}") : [],
        .. string.Equals(options.World, Worlds.Processes, StringComparison.Ordinal) ? [] : (string[])[$"--world {options.World}"],
        .. options.Profile is SoakOptions.DefaultProfile ? [] : (string[])[$"--profile {options.Profile}"],
        .. options.Settings.Select(setting => $"--set {setting}"),
    ]);

    private bool IsGoingOn(CancellationToken stop) =>
        !stop.IsCancellationRequested
        && _rows.Count < (options.MostRounds ?? int.MaxValue)
        && (_rows.Count == 0 || _clock.Elapsed < options.Time)
        && _rows.TrueForAll(row => row.Verdict != Verdict.Violated);

    private async Task RoundAsync(SoakCluster cluster, int seed, CancellationToken stop)
    {
        var (began, plan) = (DateTimeOffset.UtcNow, RoundPlan.Of(
            seed, options.Workloads, [.. options.Nemeses.Select(KnownNemeses.Of)], options.Nodes, options.FaultTime));
        progress.Doing($"round {_rows.Count + 1}, seed {seed}: starting the nodes");
        var run = new RunRecorder(new DemoTimeline(silent: true));
        RoundResult result;
        try
        {
            await cluster.UseAsync(plan.NobodyLeaves, stop);
            progress.Doing($"round {_rows.Count + 1}, seed {seed}: {Names.Of(plan.Workloads)}");
            result = await new SoakRound(cluster, plan, run, progress).RunAsync(stop);
            if (result.Decide().Verdict == Verdict.Held)
                result = result with { Probed = await NodeProbe.ReadAsync(cluster.Home.Nodes, stop) };
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            return;
        }
        catch (ClusterException e) when (_rows.Count > 0)
        {
            result = new RoundResult(plan, [], [], (0, 0)) { Stuck = $"the nodes did not restart after a full shutdown: {e.Message}" };
        }

        var row = SoakRow.Of(_rows.Count + 1, result);
        _rows.Add(row);
        _effectiveNemeses.AddRange(result.EffectiveNemeses());
        Report = SoakReport.Write(folder, run, result, _rows, began, cluster, Again(seed));
        Show(row, result);
    }

    private void Show(SoakRow row, RoundResult result)
    {
        progress.Line($"{_clock.Elapsed.TotalSeconds,6:0} s  round {row.Round}, seed {row.Seed}: {Names.Of(row.Workloads)}; {row.Ok} ok, {row.Failed} failed, {row.Unknown} unknown");
        foreach (var fault in result.Faults)
        {
            progress.Line(
                $"          {fault.From,5:0.0} to {fault.To,5:0.0} s  {fault.What}: {(fault.NotMade is { } why ? $"not made: {why}" : fault.Evidence.Count == 0 ? "not proven" : string.Join("; ", fault.Evidence))}");
        }

        progress.Line($"          {(row.ProgressMs is { } ms ? $"all workloads recovered {ms / 1000.0:0.0} s after the heal" : "progress after the heal was not seen")}");
        progress.Verdict($"round {row.Round}", row.Verdict, row.Reason);
        if (row.Verdict == Verdict.Violated)
            progress.Line($"once more: {Again(row.Seed)}");
    }
}
