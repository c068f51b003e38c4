using System.Text.Json;
using System.Text.Json.Serialization;
using ActorDist.AppTest.Runs;
using ActorDist.Harness.Commands;
using ActorDist.Harness.Reports;
using ActorDist.Harness.Runs;
using ActorDist.Harness.Verdicts;
using ActorDist.Lab.Following;
using ActorDist.Management.Commands;

namespace ActorDist.AppTest.Output;

/// <summary>Prints a test's progress and verdict, and writes its report.</summary>
/// <param name="blank">The fields of the report that are known before the run.</param>
/// <param name="repeat">The command that repeats a run.</param>
/// <param name="folder">The report's folder.</param>
/// <param name="isJson">Whether standard output gets only the result, as one JSON object.</param>
internal sealed class TestOutput(RunRecord blank, RepeatCommand repeat, string folder, bool isJson)
{
    private static readonly JsonSerializerOptions Format = new(JsonSerializerDefaults.Web)
    {
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
    };

    public string Logs => Path.Combine(folder, "node-logs");

    public static void Progress(RunEvent step) => Console.Error.WriteLine($"{step.Seconds,7:0.0} s  {step.What,-7}  {step.Detail}");

    public static void Progress(TestSettings settings, TestResult result) => Console.Error.WriteLine(
        $"seed {settings.Seed}: {Word(result.Verdict)}, with {result.Counts.GetValueOrDefault("acknowledged")} acknowledged writes");

    /// <summary>Returns the exit code.</summary>
    public int Finish(TestSettings settings, TestResult result)
    {
        var report = new RunFolder(folder);
        report.Write(RecordOf(settings, result), histories: []);
        if (isJson)
            PrintJson(settings, result, report.Report);
        else
            Print(settings, result, report.Report);

        return result.Verdict switch
        {
            Verdict.Held => CommandAction.Done,
            Verdict.Violated => CommandAction.Failed,
            _ => CommandAction.NotClean,
        };
    }

    private static string Word(Verdict verdict) => $"{verdict}".ToLowerInvariant();

    private static IEnumerable<Mark> DiagramOf(TestResult result)
    {
        if (result.Messages.Count == 0)
            return [];

        var sent = result.Attempts.Min(attempt => attempt.From);
        var diagram = new Mark(sent, MarkKind.Sequence, "The messages behind this story", Detail: RequestTrace.BlindSpots);
        return [diagram with { Rows = result.Messages }];
    }

    private RunRecord RecordOf(TestSettings settings, TestResult result) => blank with
    {
        Seed = settings.Seed,
        Command = repeat.Redacted(settings),
        Verdict = result.Verdict,
        Reason = result.Verdict == Verdict.Held ? null : result.Reason,
        Summary = result.Reason,
        Story = result.Story,
        Counts = result.Counts,
        Events = result.Events,
        Faults = result.Faults,
        Marks = [.. result.Calls, .. DiagramOf(result)],
    };

    private void PrintJson(TestSettings settings, TestResult result, string report)
    {
        var shown = new
        {
            result.Verdict,
            result.Reason,
            result.Kind,
            Story = result.Story.Select(step => new { step.Seconds, Who = step.What, Text = step.Detail }),
            result.Messages,
            result.Details,
            settings.Seed,
            result.Counts,
            Faults = result.Faults.Select(fault => new { fault.What, fault.From, fault.To, fault.Evidence }),
            Repeat = repeat.Of(settings),
            Report = report,
            Logs,
        };
        Console.WriteLine(JsonSerializer.Serialize(shown, Format));
    }

    /// <summary>Scripts look for the verdict in the last line.</summary>
    private void Print(TestSettings settings, TestResult result, string report)
    {
        Console.WriteLine();
        foreach (var step in result.Story)
            Console.WriteLine($"{step.Seconds,9:0.000} s  {step.Detail}");
        foreach (var line in result.Details)
            Console.WriteLine($"  {TerminalText.Escape(line)}");
        if (result.Story.Count + result.Details.Count > 0)
            Console.WriteLine();

        Console.WriteLine($"report: {report}");
        if (result.Verdict != Verdict.Held)
            Console.WriteLine($"logs:   {Logs}{Environment.NewLine}repeat: {repeat.Of(settings)}");
        new DemoTimeline(silent: false).Verdict(result.Verdict, result.Reason);
    }
}
