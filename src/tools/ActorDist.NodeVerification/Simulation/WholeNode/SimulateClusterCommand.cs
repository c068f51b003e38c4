using System.CommandLine;
using System.Text.Json;
using ActorDist.Harness.Commands;
using ActorDist.Harness.Verdicts;
using ActorDist.NodeVerification.Workloads;

namespace ActorDist.NodeVerification.Simulation.WholeNode;

/// <summary><c>lab simulate cluster</c>.</summary>
internal sealed class SimulateClusterCommand
{
    private const int MostSeeds = 1_000_000;

    /// <summary>From this many seeds on, compiling the patched runtime saves more time than it takes.</summary>
    private const int SeedsWorthCompiling = 10;

    private readonly Option<int> _seed = BoundedOption.Number("--seed", "The first seed.", 1, 0, int.MaxValue - MostSeeds);
    private readonly Option<int> _count = BoundedOption.Number("--count", "The number of consecutive seeds.", 1, 1, MostSeeds);
    private readonly Option<int> _jobs = BoundedOption.Number("--jobs", "The number of seeds to run at a time. 0 is one per core.", 0, 0, 1024);
    private readonly Option<int?> _minutes = BoundedOption.Optional("--minutes", "Start no further seed after this many minutes.", 1, 7 * 24 * 60);
    private readonly Option<bool?> _minimize = new("--minimize") { Description = "Whether to minimize the first violation. Default: true, except with --plan or --keep-going." };
    private readonly Option<bool> _keepGoing = new("--keep-going") { Description = "Run all seeds, instead of stopping to minimize the first violation." };
    private readonly Option<string[]> _workloads = new("--workload") { Description = "Run this workload instead of those that the seed draws. Repeatable.", HelpName = "NAME" };
    private readonly Option<string[]> _settings = new("--set") { Description = "A setting for every node, as path=value. Repeatable." };
    private readonly Option<string?> _mutant = new("--mutant") { Description = "Run a deliberately broken node, such as syncs-ignored." };
    private readonly Option<FileInfo> _plan = new("--plan") { Description = "Replay the plan.json of an earlier run instead of drawing a plan." };
    private readonly Option<DirectoryInfo?> _report = new("--report") { Description = "The folder for reports and node logs. Default: a new temporary folder." };
    private readonly Option<bool> _json = new("--json") { Description = "Print one JSON object on standard output, and progress on standard error." };

    public Command Create()
    {
        _workloads.AcceptOnlyFromAmong([.. SoakWorkloads.Names]);
        _plan.AcceptExistingOnly();
        var command = new Command(
            "cluster",
            "Run whole nodes, Akka.NET included, in virtual time under random faults and operator actions, and check safety and recovery. "
            + "A seed replays exactly on the same build. Exit code 0: held, 1: violated, 2: bad options, 3: unknown. "
            + "Examples: lab.sh simulate cluster --seed 7; lab.sh simulate cluster --count 100 --mutant syncs-ignored")
        {
            _seed, _count, _jobs, _minutes, _minimize, _keepGoing, _workloads, _settings, _mutant, _plan, _report, _json,
        };
        command.Validators.Add(result =>
        {
            if (result.GetResult(_plan) is not null && (result.GetResult(_seed) is { Implicit: false } || result.GetResult(_count) is { Implicit: false }))
                result.AddError("A plan has its own seed, so --plan cannot be combined with --seed or --count.");
            if (result.Parent is System.CommandLine.Parsing.CommandResult parent
                && parent.Children.OfType<System.CommandLine.Parsing.OptionResult>().Any(option => !option.Implicit))
            {
                result.AddError("Put the options after 'cluster', as in: simulate cluster --seed 7");
            }
        });
        return command.WithAction(RunAsync);
    }

    private async Task<int> RunAsync(ParseResult parsed, CancellationToken cancellation)
    {
        ClusterPlan? saved;
        try
        {
            saved = parsed.GetValue(_plan) is { } file ? ClusterPlan.Read(file.FullName) : null;
        }
        catch (JsonException e)
        {
            await Console.Error.WriteLineAsync($"error: {parsed.GetValue(_plan)} is not a valid plan: {e.Message}");
            return CommandAction.BadUsage;
        }

        var plans = saved?.Split() ?? Enumerable.Range(parsed.GetValue(_seed), parsed.GetValue(_count)).Select(ClusterPlan.Of);
        if (saved is not null && plans.Select(plan => WithOptions(plan).Problem()).FirstOrDefault(each => each is not null) is { } conflict)
        {
            await Console.Error.WriteLineAsync($"error: with these options, {conflict}. Change the plan or the options.");
            return CommandAction.BadUsage;
        }

        var (count, keepGoing) = (saved?.Then.Count + 1 ?? parsed.GetValue(_count), parsed.GetValue(_keepGoing));
        var progress = parsed.GetValue(_json) ? Console.Error : Console.Out;
        await progress.WriteLineAsync("Preparing the simulator's private copy of the .NET runtime. The first time can take a minute.");
        if (await SimulationHostProcess.PrepareAsync(count >= SeedsWorthCompiling, cancellation) is { } unsupported)
            return Conclude(parsed, new ClusterOutcome(parsed.GetValue(_seed), Verdict.Unknown, unsupported), [], []);

        var sweep = new ClusterSweep(parsed.GetValue(_report)?.FullName ?? Directory.CreateTempSubdirectory("actordist-simulation-").FullName, progress)
        {
            TimeLimit = parsed.GetValue(_minutes) is { } minutes ? TimeSpan.FromMinutes(minutes) : TimeSpan.MaxValue,
        };
        var jobs = parsed.GetValue(_jobs) is > 0 and var asked ? asked : Environment.ProcessorCount;
        await progress.WriteLineAsync("Simulating ...");
        var outcomes = await sweep.RunAsync(plans.Select(WithOptions), count, jobs, keepGoing, cancellation);
        if (outcomes.FirstOrDefault(each => each.IsInvalid) is { } invalid)
        {
            await Console.Error.WriteLineAsync($"error: {invalid.Reason}");
            return CommandAction.BadUsage;
        }

        var worst = outcomes.OrderBy(each => each.Verdict != Verdict.Violated).ThenBy(each => each.Verdict == Verdict.Held).First();
        if (worst.Verdict == Verdict.Held)
            return Conclude(parsed, parsed.GetValue(_workloads) is [_, ..] ? worst : new CheckSummary(outcomes).Conclude(), outcomes, []);
        var plan = ClusterPlan.Read(worst.Plan!);
        if (worst.Verdict == Verdict.Violated && (parsed.GetValue(_minimize) ?? (!keepGoing && saved is null))
            && await sweep.MinimizeAsync(worst, cancellation) is var minimized && minimized.Outcome.FailsLike(worst))
        {
            (plan, worst) = minimized;
        }

        return Conclude(parsed, worst, outcomes, plan.Faults);

        ClusterPlan WithOptions(ClusterPlan drawn) => drawn with
        {
            Workloads = parsed.GetValue(_workloads) is { Length: > 0 } names ? [.. names.Distinct(StringComparer.Ordinal)] : drawn.Workloads,
            Settings = [.. drawn.Settings, .. parsed.GetValue(_settings) ?? []],
            // A seed does not draw a fault that the settings rule out.
            Faults = saved is not null ? drawn.Faults
                : [.. drawn.Faults.Where(fault => fault.Problem(drawn with { Settings = parsed.GetValue(_settings) ?? [] }) is null)],
            Mutant = parsed.GetValue(_mutant) ?? drawn.Mutant,
        };
    }

    private int Conclude(ParseResult parsed, ClusterOutcome worst, IReadOnlyList<ClusterOutcome> runs, IReadOnlyList<ScheduledFault> faults)
    {
        var replay = worst.Verdict == Verdict.Held || worst.Plan is null ? null : ClusterPlan.ReplayCommand(worst.Plan);
        string[] unreached = [.. runs.SelectMany(run => run.Probes).GroupBy(probe => probe.Key, StringComparer.Ordinal).Where(all => all.Sum(probe => probe.Value) == 0).Select(all => all.Key)];
        if (parsed.GetValue(_json))
        {
            var checks = new CheckSummary(runs).Totals;
            var (seed, verdict, reason) = worst;
            Console.WriteLine(JsonSerializer.Serialize(
                new { verdict, reason, seed, worst.TraceHash, worst.Report, worst.Timeline, replay, faults, unreached, checks, runs },
                ClusterPlan.Json));
        }
        else
        {
            if (runs.Sum(run => run.CpuSeconds) is > 0 and var cpu && runs.Count > 1)
            {
                Console.WriteLine(string.Join(Environment.NewLine, new CheckSummary(runs).Lines));
                Console.WriteLine($"{runs.Sum(run => run.Operations) / cpu:0} operations and {runs.Sum(run => run.Faults) / cpu:0.0} faults per CPU second");
                Console.WriteLine($"rare branches that no seed reached: {string.Join(", ", unreached.DefaultIfEmpty("none"))}");
            }
            else if (new CheckSummary(runs).Exemptions is { Length: > 0 } exemptions)
            {
                Console.WriteLine($"exemptions that applied: {exemptions}");
            }

            foreach (var line in worst.Timeline)
                Console.WriteLine(line);
            if (replay is not null)
                Console.WriteLine($"replay: {replay}");
            if (worst.Report is not null)
                Console.WriteLine($"report: {worst.Report}");
            if (runs.Count > 0)
                Console.WriteLine($"{runs.Count(run => run.Verdict == Verdict.Held)} of {runs.Count} seeds held.");
            Console.WriteLine($"{worst.Verdict.ToString().ToLowerInvariant()}{(worst.Reason is null ? "" : $": {worst.Reason}")}");
        }

        return worst.Verdict switch { Verdict.Held => CommandAction.Done, Verdict.Violated => CommandAction.Failed, _ => CommandAction.NotClean };
    }
}
