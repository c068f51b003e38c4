using System.CommandLine;
using System.Text.Json;
using ActorDist.Harness.Commands;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Harness.Verdicts;
using ActorDist.Lab.Timelines;
using ActorDist.Lab.Traffic;
using ActorDist.Management.Timelines;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Launcher;

/// <summary><c>lab cluster traffic</c>.</summary>
internal static class TrafficCommand
{
    public const int MaxRate = 1000;
    private const int RowsPerHeader = 20;
    private const string Header = "second  sent  done  waiting  retries  p50 ms  max ms  checked  lost  twice";

    public static Command Create()
    {
        var rate = new Option<int>("--rate") { Description = $"Requests per second, 1 to {MaxRate}.", DefaultValueFactory = _ => 10 };
        var seconds = new Option<int?>("--seconds") { Description = "Stop after this time. Default: run until Ctrl+C." };
        var stop = new Option<bool>("--stop") { Description = "Stop traffic that was started elsewhere, and print its verdict." };
        var json = new Option<bool>("--json") { Description = "Print one JSON object per second, and the audit as the last line." };
        var traffic = new Command(
            "traffic",
            "Add and remove servers at a steady rate, retry through other nodes, and check that each request takes effect once. "
            + "Exit code 0: held, 1: violated or not started, 3: unknown. With --app, call the application's routes instead. Exit code 1 "
            + "then means a wrong answer, a lost or repeated write, or no success, and 3 that some requests failed or were not checked. "
            + "Example: cluster.sh traffic --rate 20 --seconds 60")
        {
            rate, seconds, stop, json,
        };
        var app = new AppTrafficOptions();
        foreach (var option in app.All)
            traffic.Add(option);
        traffic.Validators.Add(result =>
        {
            if (result.GetResult(rate)?.GetValueOrDefault<int>() is (< 1 or > MaxRate) and var wrong)
                result.AddError($"--rate must be 1 to {MaxRate}; it is {wrong}.");
            if (result.GetValue(seconds) < 1)
                result.AddError($"--seconds must be at least 1; it is {result.GetValue(seconds)}.");
        });
        return traffic.WithAction(async (parsed, cancellation) =>
        {
            var home = ClusterCommand.OpenHome(parsed);
            var isJson = parsed.GetValue(json);
            if (home.Spec.App is null && app.All.FirstOrDefault(option => parsed.GetResult(option) is { Implicit: false }) is { } unfit)
                throw new ClusterException($"{unfit.Name} applies only to a cluster that was started with --app.");

            var options = new TrafficOptions(parsed.GetValue(rate), parsed.GetValue(seconds) * TimeSpan.FromSeconds(1));
            var ended = parsed.GetValue(stop)
                ? await StopAsync(home, cancellation)
                : await new TrafficRun(home, options, app.Read(parsed)).RunAsync(Printer(home, isJson), cancellation);
            return ended.Answers is { } answers ? AppTrafficOutput.Finish(answers, isJson) : Finish(ended.Audit, isJson);
        });
    }

    private static Action<TrafficStatus> Printer(ClusterHome home, bool isJson)
    {
        var rows = 0;
        var markedAt = DateTimeOffset.UtcNow;
        return status =>
        {
            if (status.State is "auditing")
                Console.Error.WriteLine(AuditNotice(status));
            else if (isJson)
                Console.WriteLine(JsonSerializer.Serialize(status.Samples[^1], JsonSerializerOptions.Web));
            else
                PrintRow(status, ++rows, NewFaults());
        };

        List<FaultRecord> NewFaults()
        {
            var faults = FaultLog.Read(home).Where(fault => fault.At > markedAt).ToList();
            markedAt = faults is [.., var last] ? last.At : markedAt;
            return faults;
        }
    }

    private static string AuditNotice(TrafficStatus status) => status.Answers is { } answers
        ? $"Reading the {answers.Succeeded} acknowledged writes again through every node ..."
        : "Comparing every group with every node and the cloud ...";

    private static async Task<TrafficStatus> StopAsync(ClusterHome home, CancellationToken cancellation) =>
        !await TrafficFiles.StopAsync(home, cancellation) ? throw new ClusterException("Traffic did not stop. Is its process suspended?")
        : TrafficFiles.Read(home) ?? throw new ClusterException($"No traffic has run in {home.Folder}. Start it with: cluster.sh traffic");

    private static void PrintRow(TrafficStatus status, int row, List<FaultRecord> faults)
    {
        if (row == 1)
            Console.Error.WriteLine($"Sending {status.Rate} requests per second{RoutesOf(status)}. Ctrl+C stops and prints the verdict.");
        if (row == 1 || (row % RowsPerHeader == 1 && !Console.IsOutputRedirected))
            Console.WriteLine(status.Answers is null ? Header : AppTrafficOutput.Header);
        var (now, audit) = (status.Samples[^1], status.Audit);
        var notes = faults.Select(fault => $"  <- {string.Join(' ', fault.Nodes.Prepend(fault.Action))}");
        if (now.Skipped > 0)
            notes = notes.Append($"  ({now.Skipped} skipped: too many open requests)");
        if (status.Answers is { } answers)
        {
            Console.WriteLine(AppTrafficOutput.Row(row, now, answers) + string.Concat(notes));
            return;
        }

        Console.WriteLine($"{row,6}{now.Sent,6}{now.Acknowledged,6}{now.Waiting,9}{now.Retries,9}{Ms(now.MedianMs),8}{Ms(now.MaxMs),8}"
            + $"{audit.Checked,9}{audit.Lost,6}{audit.Repeated,7}{string.Concat(notes)}");

        static string Ms(double? latency) => latency?.ToString("0") ?? "-";
    }

    private static string RoutesOf(TrafficStatus status) =>
        status.Answers is { } answers ? $": {string.Join(", then ", answers.Routes)}" : "";

    private static int Finish(TrafficAudit audit, bool isJson)
    {
        var verdict = Enum.Parse<Verdict>(audit.Verdict, ignoreCase: true);
        Console.WriteLine(isJson
            ? JsonSerializer.Serialize(audit, JsonSerializerOptions.Web)
            : $"{audit.Acknowledged} acknowledged requests asked to add {audit.Added} servers and remove {audit.Removed}; "
                + $"{audit.Lost} lost, {audit.Repeated} executed twice");
        new DemoTimeline(silent: isJson).Verdict(verdict, audit.Sentence);
        return verdict switch
        {
            Verdict.Held => CommandAction.Done,
            Verdict.Violated => CommandAction.Failed,
            _ => CommandAction.NotClean,
        };
    }
}
