using System.Globalization;
using ActorDist.Course.Maelstrom.Nodes;
using ActorDist.Course.Maelstrom.Output;
using ActorDist.Course.Maelstrom.Protocol;
using ActorDist.Harness.Commands;
using ActorDist.Harness.Reports;
using ActorDist.Harness.Runs;
using ActorDist.Testbed.Processes;
using Verdict = ActorDist.Verification.Judgements.Verdict;

namespace ActorDist.Course.Maelstrom;

/// <summary>Runs one or more node tests and prints their results.</summary>
/// <param name="options">The first test's options. Each further test increments the seed.</param>
/// <param name="count">The number of tests.</param>
/// <param name="report">The report directory, or null for a temporary one.</param>
/// <param name="json">Whether the result alone is printed, as JSON.</param>
/// <param name="command">The command line that reproduces the run.</param>
internal sealed class NodeTestSession(NodeTestOptions options, int count, string? report, bool json, string command)
{
    private const int ExitUnknown = 3;

    /// <summary>Runs the tests until one does not pass, and returns the last one's exit code.</summary>
    public async Task<int> RunAsync(CancellationToken cancellation)
    {
        string program;
        var arguments = options.Arguments;
        try
        {
            if (NodeProject.Find(options.Program) is { } source)
            {
                await Console.Error.WriteLineAsync($"building {source}");
                (program, arguments) = (NodeProgram.Find("dotnet"), [await NodeProject.BuildAsync(source, cancellation), .. arguments]);
            }
            else
            {
                program = NodeProgram.Find(options.Program);
            }
        }
        catch (Exception e) when (e is ClusterException or IOException or UnauthorizedAccessException)
        {
            await Console.Error.WriteLineAsync($"error: {e.Message}");
            return CommandAction.BadUsage;
        }

        for (var test = 0; ; test++)
        {
            var verdict = await RunAsync(options with { Seed = options.Seed + test, Arguments = arguments }, program, cancellation);
            if (cancellation.IsCancellationRequested)
                return CommandAction.Cancelled;
            if (verdict != Verdict.Held || test + 1 == count)
                return verdict switch { Verdict.Held => CommandAction.Done, Verdict.Violated => CommandAction.Failed, _ => ExitUnknown };
        }
    }

    private async Task<Verdict> RunAsync(NodeTestOptions test, string program, CancellationToken cancellation)
    {
        var timeline = new DemoTimeline(silent: json);
        var began = DateTimeOffset.UtcNow;
        var place = report ?? Path.Combine(Path.GetTempPath(), "actordist-runs", string.Create(CultureInfo.InvariantCulture, $"node-{test.Workload}-{began:yyyyMMdd-HHmmss-fff}"));
        var logs = Path.Combine(place, "node-logs");
        OutputFolder.Delete(logs);
        OutputFolder.Claim(logs);
        var folder = new RunFolder(place);
        var run = new RunRecorder(timeline);
        NodeLauncher launch = (output, readErrors) => Nodes.NodeProcess.Start(program, test.Arguments, output, readErrors);
        var result = await new NodeTest(test, launch, run, logs, TimeProvider.System).RunAsync(cancellation);
        NodeTestReport.Write(folder, test, run, result, began, command);
        if (json)
        {
            Console.WriteLine(NodeTestReport.ToJson(test, run, result, folder.Report));
            return result.Worst.Verdict;
        }

        foreach (var table in NodeTestTables.Of(result))
            timeline.Table(table);
        Explain(timeline, result);
        timeline.Event("report", folder.Report);
        return result.Worst.Verdict;
    }

    private static void Explain(DemoTimeline timeline, NodeTestResult result)
    {
        const int MostShown = 12;
        foreach (var (property, judgement) in result.Judgements)
            timeline.Event(property, $"{judgement.Verdict.ToString().ToLowerInvariant()}: {ReportPage.InSeconds(judgement.Sentence)}");
        var worst = result.Worst;
        foreach (var each in worst.Witness.TakeLast(MostShown))
            timeline.Detail(string.Create(CultureInfo.InvariantCulture, $"process {each.Process}, {each.Call / 1e9:0.000} s to {(each.Return is { } end ? $"{end / 1e9:0.000} s" : "never")}: {Message.Shown(each.Text)}"));
        timeline.Verdict(NodeTestReport.Word(worst.Verdict), reason: null);
    }
}
