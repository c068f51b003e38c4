using System.Text.Json;
using ActorDist.Course.Exercises;
using ActorDist.Course.Maelstrom.Output;
using ActorDist.Harness.Reports;
using ActorDist.Harness.Runs;
using ActorDist.Harness.Verdicts;

namespace ActorDist.Course.Maelstrom;

/// <summary>Runs one seed of an exercise, prints its verdict and writes its report.</summary>
/// <param name="request">The exercise, the program and the seed.</param>
/// <param name="command">The command line that reproduces the run.</param>
/// <param name="json">Whether the result alone is printed, as JSON.</param>
/// <param name="logErrors">Whether the nodes' output is printed.</param>
internal sealed class ExerciseTest(ExerciseRequest request, string command, bool json, bool logErrors)
{
    private readonly Exercise _exercise = Exercise.Find(request.Exercise)!;

    public async Task<Verdict> RunAsync(RunFolder folder, string logs, CancellationToken cancellation)
    {
        var began = DateTimeOffset.UtcNow;
        var timeline = new DemoTimeline(silent: json);
        timeline.Title(_exercise.Claim);
        var outcome = await ExerciseHostProcess.RunAsync(request, logs, cancellation);
        var log = Path.Combine(logs, "nodes.log");
        if (logErrors && File.Exists(log))
            await Console.Error.WriteAsync(await File.ReadAllTextAsync(log, cancellation));

        var reason = outcome.Verdict == Verdict.Held ? null : outcome.Reason;
        var run = new RunRecord(
            _exercise.Name, _exercise.Claim, "simulated", request.Seed, command, began, Nodes: [], Settings: [], outcome.Verdict, reason,
            new Dictionary<string, long>(StringComparer.Ordinal), outcome.Steps, Phases: [], Faults: [], Availability: []);
        folder.Write(run with { Summary = outcome.Reason }, histories: []);
        if (json)
        {
            var witness = outcome.Counterexample;
            var result = new { Workload = _exercise.Name, outcome.Verdict, reason, witness, request.Seed, folder.Report };
            Console.WriteLine(JsonSerializer.Serialize(result, NodeTestReport.Format));
            return outcome.Verdict;
        }

        foreach (var step in outcome.Counterexample)
            timeline.Event(TimeSpan.FromSeconds(step.Seconds), step.What, step.Detail);
        timeline.Verdict(outcome.Verdict, outcome.Reason);
        Console.WriteLine($"log: {log}\nreport: {folder.Report}");
        return outcome.Verdict;
    }
}
