using System.Text.Json;
using ActorDist.AppTest.Runs;
using ActorDist.Harness.Applications;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Harness.Verdicts;
using ActorDist.Lab.AppChecks;
using ActorDist.Simulation.Running;
using ActorDist.Simulation.Runtime;
using ActorDist.Testbed.Processes;

namespace ActorDist.AppTest.Simulation;

/// <summary>Runs a test in the simulator. Each run is a process of the application itself, with its own packages.</summary>
internal sealed class SimulatedTest
{
    private const string Alternative = "To test it on real processes, leave out --simulate.";
    private const string Crash = "Unhandled exception on ";
    private const int MinutesPerRound = 60;
    private const int MaxDetails = 8;

    private static readonly TimeSpan ProgressInterval = TimeSpan.FromMilliseconds(250);

    private readonly ClusterSpec _spec;
    private readonly AppBuild _build;
    private readonly PrivateRuntime _runtime;
    private readonly string _program;

    /// <summary>Prepares the runtime and the copy of the build. Both are cached.</summary>
    /// <exception cref="ClusterException">The simulator cannot run this application here.</exception>
    public SimulatedTest(ClusterSpec spec)
    {
        RequireSupport(spec.App!);
        _spec = spec;
        _build = spec.App!.Builds[0];
        var runtime = Task.Run(() => PrivateRuntime.Prepare(RuntimeCache));
        _program = SimulatedBuild.Prepare(_build, spec.App.KeepsStockAkka);
        _runtime = runtime.GetAwaiter().GetResult();
    }

    public IEnumerable<string> Warnings => SimulatedBuild.WarningsFor(_program);

    /// <summary>A checkout shares the runtime of its other simulations.</summary>
    private static string RuntimeCache => Installation.Current.Checkout is { } checkout
        ? Path.Combine(checkout, "artifacts", "simulation-runtime")
        : Path.Combine(Scratch.Root, "runtime");

    /// <exception cref="ClusterException">The simulator cannot run this application here.</exception>
    public static void RequireSupport(AppSpec app)
    {
        if (PrivateRuntime.Unsupported is { } reason)
            throw new ClusterException($"{reason} {Alternative}");
        if (app.Builds.DistinctBy(build => build.Project, StringComparer.Ordinal).Count() > 1)
            throw new ClusterException($"The simulator runs one project, because all its machines share their assemblies. {Alternative}");
    }

    /// <summary>Leaves the nodes' log in a folder.</summary>
    public async Task<TestResult> RunAsync(TestSettings settings, string logs, Action<RunEvent> progress, CancellationToken cancellation)
    {
        var request = new SimulationRequest(_spec, settings, logs);
        var call = ScenarioCall.Of(SimulatedScenario.RunAsync, JsonSerializer.Serialize(request, ScenarioCall.Json));
        var seed = new SeedRequest(_build.Assembly, _build.Name, call, settings.Seed, MinutesPerRound * settings.Rounds) { IsCopy = true };
        var requestFile = Path.Combine(logs, SeedRequest.FileName);
        var runtimeConfig = Path.Combine(logs, "runtimeconfig.json");
        var outcomeFile = Path.Combine(logs, SeedOutcome.FileName);
        try
        {
            await File.WriteAllTextAsync(requestFile, JsonSerializer.Serialize(seed), cancellation);
            var hook = typeof(SimulatedTest).Assembly.Location;
            await File.WriteAllTextAsync(runtimeConfig, AppFolders.RuntimeConfigWith(_build, hook), cancellation);
            await File.WriteAllTextAsync(request.ProgressFile, "", cancellation);

            string[] arguments = ["exec", "--runtimeconfig", runtimeConfig, _program, logs];
            var running = _runtime.RunAsync(settings.Seed, logs, arguments, SimulationTuning.Apply, cancellation);
            await FollowAsync(request.ProgressFile, running, progress);
            var (exitCode, error) = await running;
            if (File.Exists(request.ResultFile))
                return JsonSerializer.Deserialize<TestResult>(await File.ReadAllTextAsync(request.ResultFile, cancellation))!;

            var outcome = File.Exists(outcomeFile)
                ? JsonSerializer.Deserialize<SeedOutcome>(await File.ReadAllTextAsync(outcomeFile, cancellation))!
                : new SeedOutcome($"Its process exited with code {exitCode}.\n{error}", 0, 0, "", "");
            return Interrupted(outcome) with { Events = EventsIn(request.ProgressFile) };
        }
        finally
        {
            // The request has the user's variables and headers.
            foreach (var file in (string[])[requestFile, runtimeConfig, outcomeFile, request.ProgressFile, request.ResultFile])
                File.Delete(file);
        }
    }

    private static TestResult Interrupted(SeedOutcome outcome)
    {
        var lines = outcome.Failure!.Split('\n', StringSplitOptions.RemoveEmptyEntries);
        string[] details = [.. lines.Take(MaxDetails), .. outcome.Hints];
        if (!lines[0].StartsWith(Crash, StringComparison.Ordinal))
            return new TestResult(Verdict.Unknown, $"The simulator could not run the application. {Alternative}") { Details = details };

        var node = lines[0][Crash.Length..].Split(':')[0];
        return new TestResult(Verdict.Violated, $"{node} crashed with an unhandled exception.")
        {
            Kind = ViolationKind.Crashed,
            Details = details,
        };
    }

    /// <summary>The last line may be incomplete.</summary>
    private static List<RunEvent> EventsIn(string file) =>
        [.. File.ReadAllText(file).Split('\n').SkipLast(1).Select(line => JsonSerializer.Deserialize<RunEvent>(line)!)];

    private static async Task FollowAsync(string file, Task running, Action<RunEvent> progress)
    {
        var shown = 0;
        for (var isLast = false; !isLast;)
        {
            isLast = await Task.WhenAny(running, Task.Delay(ProgressInterval, CancellationToken.None)) == running;
            var events = EventsIn(file);
            events[shown..].ForEach(progress);
            shown = events.Count;
        }
    }
}
