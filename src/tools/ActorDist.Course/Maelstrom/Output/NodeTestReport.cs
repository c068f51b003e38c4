using System.Text.Json;
using System.Text.Json.Serialization;
using ActorDist.Harness.Reports;
using ActorDist.Harness.Runs;
using ActorDist.Verification.Judgements;

namespace ActorDist.Course.Maelstrom.Output;

/// <summary>Writes a test's results as a report directory or as one JSON object.</summary>
internal static class NodeTestReport
{
    /// <summary>Keeps the message diagram readable.</summary>
    private const int MostMessages = 150;

    public static readonly JsonSerializerOptions Format = new(JsonSerializerDefaults.Web)
    {
        Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
    };

    /// <summary>Writes the folder.</summary>
    public static void Write(RunFolder folder, NodeTestOptions options, RunRecorder run, NodeTestResult result, DateTimeOffset began, string command)
    {
        var worst = result.Worst;
        var counts = result.Journal.Counts;
        folder.Write(
            new RunRecord(
                options.Workload,
                $"{options.Program}: {result.Workload.Claim}",
                "real processes over a simulated network",
                options.Seed,
                command,
                began,
                options.Work.Nodes,
                Settings: [],
                Word(worst.Verdict),
                worst.Verdict == Verdict.Held ? null : ReportPage.InSeconds(worst.Sentence),
                new Dictionary<string, long>(StringComparer.Ordinal)
                {
                    ["messages between clients and nodes"] = counts.Clients,
                    ["messages between nodes and services"] = counts.Servers,
                    ["messages lost"] = result.Journal.Lost,
                },
                run.Events,
                run.Phases,
                run.Faults,
                result.Answered)
            {
                Tables = NodeTestTables.Of(result),
                Messages = result.Journal.Around(worst.Witness.Select(each => each.Return ?? each.Call).DefaultIfEmpty(0).Max(), MostMessages),
            },
            [new CheckedHistory(options.Workload, options.Work.Clients, run.WithFaults(result.Events), result.Judgements) { Judges = result.Workload.Judges }]);
    }

    /// <summary>The test as JSON.</summary>
    public static string ToJson(NodeTestOptions options, RunRecorder run, NodeTestResult result, string report)
    {
        var worst = result.Worst;
        return JsonSerializer.Serialize(
            new
            {
                options.Workload,
                worst.Verdict,
                Reason = worst.Verdict == Verdict.Held ? null : ReportPage.InSeconds(worst.Sentence),
                worst.Witness,
                options.Seed,
                Judgements = result.Judgements.Select(each => new { Property = each.Key, each.Value.Verdict, Sentence = ReportPage.InSeconds(each.Value.Sentence) }),
                Availability = result.Answered,
                Faults = run.Faults,
                Tables = NodeTestTables.Of(result),
                Report = report,
            },
            Format);
    }

    /// <summary>Converts a checker verdict to a run verdict.</summary>
    public static Harness.Verdicts.Verdict Word(Verdict verdict) => verdict switch
    {
        Verdict.Held => Harness.Verdicts.Verdict.Held,
        Verdict.Violated => Harness.Verdicts.Verdict.Violated,
        _ => Harness.Verdicts.Verdict.Unknown,
    };
}
