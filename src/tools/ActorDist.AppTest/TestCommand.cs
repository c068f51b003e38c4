using System.CommandLine;
using ActorDist.AppTest.Output;
using ActorDist.AppTest.Processes;
using ActorDist.AppTest.Runs;
using ActorDist.AppTest.Simulation;
using ActorDist.Harness.Applications;
using ActorDist.Harness.Commands;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Reports;
using ActorDist.Harness.Runs;
using ActorDist.Harness.Verdicts;
using ActorDist.Lab.AppChecks;
using ActorDist.Lab.Applications;
using ActorDist.Lab.Launcher;
using ActorDist.Testbed.Processes;

namespace ActorDist.AppTest;

/// <summary><c>lab test</c>.</summary>
internal sealed class TestCommand(TestOptions options, ParseResult parsed, string scratch, CancellationToken cancellation)
{
    public static Command Create()
    {
        var options = new TestOptions();
        var command = new Command(
            "test",
            "Find out whether your Akka.NET application loses or repeats writes when nodes fail. It builds the application, sends writes "
            + "and reads through all nodes, injects faults, reads everything back, and asks the doctor. "
            + "Exit code 0: held, 1: violated, 3: unknown, 2: bad options, or the application does not build or start. "
            + $"Example: lab.sh test --app . {CheckDefinition.Example} --retry --simulate");
        foreach (var option in options.All)
            command.Add(option);

        return command.WithAction(async (parsed, cancellation) =>
        {
            try
            {
                return await RunInScratchAsync(options, parsed, cancellation);
            }
            catch (Exception e) when (!cancellation.IsCancellationRequested)
            {
                // Exit code 1 must mean a violation, whatever else has failed.
                var cause = e is ClusterException or IOException or UnauthorizedAccessException ? e.Message : $"{e}";
                await parsed.InvocationConfiguration.Error.WriteLineAsync($"error: {Installation.Current.Hint(cause)}");
                return CommandAction.BadUsage;
            }
        });
    }

    private static async Task<int> RunInScratchAsync(TestOptions options, ParseResult parsed, CancellationToken cancellation)
    {
        var scratch = Directory.CreateTempSubdirectory("actordist-test-");
        try
        {
            return await new TestCommand(options, parsed, scratch.FullName, cancellation).RunAsync();
        }
        finally
        {
            scratch.Delete(recursive: true);
        }
    }

    private async Task<int> RunAsync()
    {
        var app = options.App.Read(parsed, new ClusterHome(Path.Combine(scratch, ".home")))
            ?? throw new ClusterException("Name the application's project or its folder, as in: lab.sh test --app .");
        var settings = options.Read(parsed, app);
        var isSimulated = parsed.GetValue(options.Simulate);
        if (isSimulated)
            SimulatedTest.RequireSupport(app);

        // The simulator has its own network, and the same ports in every run.
        var spec = AppOptions.SpecOf(app, parsed.GetValue(options.Nodes), !isSimulated, parsed.GetRequiredValue(options.Settings));
        var output = OutputOf(spec, settings, isSimulated);
        var old = parsed.GetValue(options.UpgradeFrom) is { } reference ? await BuildOldAsync(app, reference) : null;
        spec = spec with { App = app with { Builds = await AppBuilds.CompileAsync(app, cancellation) } };

        var seeds = parsed.GetValue(options.Seeds);
        var last = isSimulated
            ? await new SimulatedSweep(spec, output.Logs, cancellation).RunAsync(settings, seeds, MinimizeTime)
            : await RunProcessesAsync(new ProcessTest(spec, old, scratch), settings, seeds, output.Logs);
        var allHeld = seeds > 1 && last.Result.Verdict == Verdict.Held;
        var reason = allHeld ? $"All {seeds} seeds held. The last: {last.Result.Reason}" : last.Result.Reason;
        return output.Finish(last.Settings, last.Result with { Reason = reason });
    }

    private TimeSpan MinimizeTime => TimeSpan.FromSeconds(parsed.GetValue(options.MinimizeSeconds));

    private TestOutput OutputOf(ClusterSpec spec, TestSettings settings, bool isSimulated)
    {
        var began = DateTimeOffset.UtcNow;
        var folder = parsed.GetValue(options.Report)
            ?? Path.Combine(Path.GetTempPath(), "actordist-runs", $"test-{began:yyyyMMdd-HHmmss-fff}");
        var blank = new RunRecord(
            spec.App!.Name, new CheckDefinition(settings.Check).Model.Claim, isSimulated ? Worlds.Simulated : Worlds.Processes,
            settings.Seed, Command: "", began, [.. spec.Nodes.Select(node => node.Name)], Settings: [], Verdict.Unknown, Reason: null,
            new Dictionary<string, long>(StringComparer.Ordinal), Events: [], Phases: [], Faults: [], Availability: []);
        var repeat = new RepeatCommand(TestOptions.Typed(parsed));
        var output = new TestOutput(blank, repeat, Path.GetFullPath(folder), parsed.GetValue(options.Json));
        GitIgnore.CreateFolder(folder);
        OutputFolder.Delete(output.Logs);
        OutputFolder.Claim(output.Logs);
        return output;
    }

    private async Task<IReadOnlyList<AppBuild>> BuildOldAsync(AppSpec app, string reference)
    {
        var builds = new List<AppBuild>();
        foreach (var build in app.Builds)
            builds.Add(build with { Project = await OldSources.FindAsync(build.Project, reference, scratch, cancellation) });

        await Console.Error.WriteLineAsync($"the old build is {reference}");
        return await AppBuilds.CompileAsync(app with { Builds = builds }, cancellation);
    }

    private async Task<(TestSettings Settings, TestResult Result)> RunProcessesAsync(
        ProcessTest test, TestSettings first, int seeds, string logs)
    {
        for (var index = 0; ; index++)
        {
            var settings = first with { Seed = first.Seed + index };
            var result = await test.RunAsync(settings, logs, TestOutput.Progress, cancellation);
            if (seeds > 1)
                TestOutput.Progress(settings, result);
            if (result.Verdict != Verdict.Held || index + 1 == seeds)
                return (settings, result);
        }
    }
}
