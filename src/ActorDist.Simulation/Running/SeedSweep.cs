using System.Collections.Concurrent;
using System.Diagnostics;
using System.Reflection;
using ActorDist.Simulation.Runtime;

namespace ActorDist.Simulation.Running;

/// <summary>Runs the seeds of a scenario in parallel, reports them in order, and minimizes the first that fails.</summary>
internal sealed class SeedSweep(Assembly tests, string name, ScenarioCall call, SimulationOptions options)
{
    private const string SeedVariable = "ACTORDIST_SIMULATION_SEED";
    private const string FaultsVariable = "ACTORDIST_SIMULATION_FAULTS";
    private const string DebugVariable = "ACTORDIST_SIMULATION_DEBUG";

    private static readonly ConcurrentDictionary<string, int> Sweeps = new(StringComparer.Ordinal);

    private readonly bool _isDebugged = Debugger.IsAttached || Environment.GetEnvironmentVariable(DebugVariable) is "1";

    // Number the folders, because several tests may run one scenario at the same time.
    private readonly string _folder = Sweeps.AddOrUpdate(name, 1, (_, count) => count + 1) is > 1 and var number ? $"{name}-{number}" : name;

    /// <summary>The command that runs this test.</summary>
    public string Command { get; init; } = "<the command that ran this test>";

    /// <exception cref="ArgumentException">The selection is malformed or empty.</exception>
    public static IEnumerable<int> SeedsOf(string? selection, int count)
    {
        if (string.IsNullOrWhiteSpace(selection))
            return count > 0 ? Enumerable.Range(1, count) : throw new ArgumentException($"Seeds must be positive, not {count}.", nameof(count));
        return selection.Split('-') is { Length: <= 2 } ends && int.TryParse(ends[0], out var first) && int.TryParse(ends[^1], out var last)
            && first <= last
            ? Enumerable.Sequence(first, last, step: 1)
            : throw new ArgumentException($"{SeedVariable} must be a seed or a range such as 1-100, not '{selection}'.", nameof(selection));
    }

    public async Task RunAsync(CancellationToken cancellation)
    {
        if (PrivateRuntime.Unsupported is { } reason)
            throw new PlatformNotSupportedException(reason);
        foreach (var warning in SeedProcess.WarningsFor(tests.Location))
            options.Output(warning);
        var failures = await FindFailuresAsync(cancellation);
        if (failures is not [var (request, outcome), ..])
            return;
        var report = Report(request, outcome, FolderOf(request));
        var message = $"Seed {request.Seed} failed: {outcome.Failure}\n{report.Details}";
        if (!_isDebugged && request.Faults is null && await MinimizeAsync(request, outcome, cancellation) is var (fewer, smaller))
        {
            message += $"\n\nMinimized: it also fails with {fewer.Faults!.Count} of the {outcome.FaultsDrawn} random faults.\n"
                + $"{smaller.Failure!.Split('\n')[0]}\n{Report(fewer, smaller, FolderOf(request, "minimized")).Details}";
        }

        foreach (var (other, result) in failures.Skip(1))
        {
            var page = Report(other, result, FolderOf(other)).Page;
            message += $"\n\nSeed {other.Seed} also failed: {result.Failure!.Split('\n')[0]}\nReport: {page}";
        }

        throw new SimulationFailedException(
            $"{message}\nSet {DebugVariable}=1 as well to attach a debugger.", request.Seed, outcome.Failure!, report.Page);
    }

    private static int[]? FaultsOf(string? selection) => string.IsNullOrWhiteSpace(selection) ? null : Array.ConvertAll(
        selection.Split(','),
        each => int.TryParse(each, out var fault) && fault >= 0
            ? fault
            : throw new ArgumentException($"{FaultsVariable} must be a list such as 2,5, or 0 for none, not '{selection}'.", nameof(selection)));

    /// <summary>Starts no seed after the first failure, but finishes those that are running, because they may fail differently.</summary>
    private async Task<List<(SeedRequest Request, SeedOutcome Outcome)>> FindFailuresAsync(CancellationToken cancellation)
    {
        var failures = new List<(SeedRequest Request, SeedOutcome Outcome)>();
        var parallelism = _isDebugged ? 1 : Math.Max(1, options.Parallelism);
        using var seeds = SeedsOf(Environment.GetEnvironmentVariable(SeedVariable), options.Seeds).GetEnumerator();
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var running = new Queue<(SeedRequest Request, Task<SeedOutcome> Run)>();
        try
        {
            while (true)
            {
                while (failures is [] && running.Count < parallelism && seeds.MoveNext())
                {
                    var request = new SeedRequest(tests.Location, name, call, seeds.Current, options.MaxSimulatedMinutes)
                    {
                        WaitsForDebugger = _isDebugged,
                        Faults = FaultsOf(Environment.GetEnvironmentVariable(FaultsVariable)),
                    };
                    running.Enqueue((request, RunSeedAsync(request, stop.Token)));
                }

                if (!running.TryDequeue(out var next))
                    return failures;
                var outcome = await next.Run;
                options.Output($"seed {next.Request.Seed}: {outcome}");
                foreach (var line in outcome.Notes.SelectMany(note => note.Split('\n')))
                    options.Output($"  {line}");
                if (outcome.Failure is not null)
                    failures.Add((next.Request, outcome));
            }
        }
        finally
        {
            await stop.CancelAsync();
            await Task.WhenAll(running.Select(Task (each) => each.Run)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task<SeedOutcome> RunSeedAsync(SeedRequest request, CancellationToken cancellation)
    {
        var first = await SeedProcess.RunAsync(request, FolderOf(request), cancellation);
        if (!options.CheckDeterminism || _isDebugged || first.Failure is not null)
            return first;
        var second = await SeedProcess.RunAsync(request, FolderOf(request, "again"), cancellation);
        if (second.Failure is null && string.Equals(first.Steps, second.Steps, StringComparison.Ordinal))
        {
            return string.Equals(first.Trace, second.Trace, StringComparison.Ordinal)
                ? first
                : first with { Trace = "varies: the steps repeat, but the bytes on the network differ, as they do with TLS" };
        }

        return first with
        {
            Failure = "The seed does not replay: a second run differed. Set ACTORDIST_SIMULATION_TRACE=1, and compare trace.log with that in "
                + $"{FolderOf(request, "again")}. {second.Failure}",
            FaultsDrawn = 0,
        };
    }

    /// <summary>Drops ever smaller groups of faults while the failure stays. Later faults go first, as they cannot change earlier events.</summary>
    private async Task<(SeedRequest, SeedOutcome)?> MinimizeAsync(SeedRequest request, SeedOutcome failure, CancellationToken cancellation)
    {
        (SeedRequest, SeedOutcome)? best = null;
        var (kept, clock, folder) = (Enumerable.Range(1, failure.FaultsDrawn).ToList(), Stopwatch.StartNew(), FolderOf(request, "minimized"));
        var tried = new HashSet<string>(StringComparer.Ordinal);
        for (var size = kept.Count; size > 0; size /= 2)
        {
            foreach (var group in kept.Chunk(size).Reverse().ToList().TakeWhile(_ => clock.Elapsed.TotalSeconds < options.MinimizeSeconds))
            {
                var fewer = request with { Faults = [.. kept.Except(group)] };
                if (!tried.Add(string.Join(',', fewer.Faults)))
                    continue;
                var outcome = await SeedProcess.RunAsync(fewer, FolderOf(request, "attempt"), cancellation);
                if (!outcome.FailsLike(failure))
                    continue;
                (kept, best) = ([.. fewer.Faults], (fewer, outcome));
                Folders.Copy(FolderOf(request, "attempt"), folder);
            }
        }

        return best;
    }

    private FailureReport Report(SeedRequest request, SeedOutcome outcome, string folder)
    {
        var faults = request.Faults is null ? "" : $"{FaultsVariable}={string.Join(',', request.Faults.DefaultIfEmpty())} ";
        var report = new FailureReport(request, outcome, folder, $"{SeedVariable}={request.Seed} {faults}{Command}");
        report.Save();
        return report;
    }

    private string FolderOf(SeedRequest request, string part = "") => Path.GetFullPath(Path.Combine(
        Environment.GetEnvironmentVariable("ACTORDIST_TEST_RESULTS") is { Length: > 0 } results
            ? Path.Combine(results, "nodes")
            : Path.Combine(Scratch.Root, "results", Scratch.NameOf(tests.Location)),
        _folder, $"seed-{request.Seed}", part));
}
