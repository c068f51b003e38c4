using ActorDist.AppTest.Output;
using ActorDist.AppTest.Runs;
using ActorDist.AppTest.Simulation;
using ActorDist.Harness.Applications;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Harness.Verdicts;
using ActorDist.Management.Files;
using ActorDist.Simulation;

namespace ActorDist.AppTest;

/// <summary>Simulates seeds in parallel until one does not hold, and minimizes a violation.</summary>
/// <param name="spec">The cluster, with its build.</param>
/// <param name="logs">Gets the log of the run that is returned.</param>
/// <param name="cancellation">Ends the simulations.</param>
internal sealed class SimulatedSweep(ClusterSpec spec, string logs, CancellationToken cancellation)
{
    /// <summary>Each machine has its own address, so any ports will do, as long as each run has the same.</summary>
    private const int FirstNamedPort = 20_000;

    public async Task<(TestSettings Settings, TestResult Result)> RunAsync(TestSettings first, int seeds, TimeSpan minimizeTime)
    {
        await Console.Error.WriteLineAsync($"simulating {spec.Nodes.Count} nodes of {spec.App!.Name} ...");
        var port = FirstNamedPort;
        var test = new SimulatedTest(AppPorts.Assign(spec, () => port++));
        foreach (var warning in test.Warnings)
            await Console.Error.WriteLineAsync($"warning: {warning}");

        var last = await SweepAsync(test, first, seeds);
        if (last.Result.Verdict != Verdict.Violated || first.Only is not null)
            return (last.Settings, last.Result);
        if (last.Result.Injected.Count < 2 || minimizeTime == TimeSpan.Zero)
            return (last.Settings, last.Result);

        await Console.Error.WriteLineAsync($"violated after {last.Result.Injected.Count} faults. Looking for a shorter run ...");
        var minimizer = new FaultMinimizer(faults => RerunAsync(last.Settings with { Only = faults }), minimizeTime);
        if (await minimizer.RunAsync(last.Result) is not { } shorter)
            return (last.Settings, last.Result);
        return (last.Settings with { Only = shorter.Faults }, shorter.Result);

        async Task<TestResult> RerunAsync(TestSettings fewer)
        {
            var run = await RunOneAsync(test, fewer, _ => { }, cancellation);
            if (run.Result.Kind == last.Result.Kind)
                Keep(run);
            Directory.Delete(run.Folder, recursive: true);
            return run.Result;
        }
    }

    /// <summary>Takes the results in the order of their seeds, so that the same command always reports the same one.</summary>
    private async Task<Run> SweepAsync(SimulatedTest test, TestSettings first, int seeds)
    {
        using var enough = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        Action<RunEvent> progress = seeds == 1 ? TestOutput.Progress : _ => { };
        var running = new Queue<Task<Run>>();
        var started = 0;
        try
        {
            while (true)
            {
                while (started < seeds && running.Count < Environment.ProcessorCount)
                    running.Enqueue(RunOneAsync(test, first with { Seed = first.Seed + started++ }, progress, enough.Token));

                var run = await running.Dequeue();
                Keep(run);
                Directory.Delete(run.Folder, recursive: true);
                if (seeds > 1)
                    TestOutput.Progress(run.Settings, run.Result);
                if (run.Result.Verdict != Verdict.Held || (started == seeds && running.Count == 0))
                    return run;
            }
        }
        finally
        {
            await enough.CancelAsync();
            await Task.WhenAll(running.Cast<Task>()).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            foreach (var unfinished in Directory.GetDirectories(logs))
                Directory.Delete(unfinished, recursive: true);
        }
    }

    private async Task<Run> RunOneAsync(SimulatedTest test, TestSettings settings, Action<RunEvent> progress, CancellationToken token)
    {
        var folder = Path.Combine(logs, $"seed-{settings.Seed}");
        PrivatePath.CreateFolder(folder);
        return new Run(settings, await test.RunAsync(settings, folder, progress, token), folder);
    }

    private void Keep(Run run)
    {
        var log = Path.Combine(run.Folder, MachineLog.FileName);
        if (File.Exists(log))
            File.Move(log, Path.Combine(logs, MachineLog.FileName), overwrite: true);
    }

    private sealed record Run(TestSettings Settings, TestResult Result, string Folder);
}
