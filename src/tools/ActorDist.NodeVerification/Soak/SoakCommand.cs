using System.CommandLine;
using System.Globalization;
using System.Text.Json;
using ActorDist.Harness.Commands;
using ActorDist.Harness.Links;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Runs;
using ActorDist.Harness.Verdicts;
using ActorDist.NodeVerification.Workloads;
using ActorDist.Testbed.Processes;

namespace ActorDist.NodeVerification.Soak;

/// <summary><c>lab soak</c>.</summary>
internal static class SoakCommand
{
    private const int ExitViolated = 1;
    private const int ExitUnknown = 3;

    private static readonly JsonSerializerOptions Format = new(JsonSerializerDefaults.Web)
    {
        Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    /// <summary>Builds the command.</summary>
    public static Command Create()
    {
        var minutes = BoundedOption.Number("--minutes", "Start new rounds for this many minutes.", 10, 1, 7 * 24 * 60);
        var rounds = BoundedOption.Optional("--rounds", "Stop after this many rounds.", 1, 1_000_000);
        var faultSeconds = BoundedOption.Number("--fault-seconds", "How long each round injects faults.", 40, 4, 600);
        var seed = BoundedOption.Number(
            "--seed", "The seed of the first round. It selects workloads, faults, operations and the next seed.", 1, 0, int.MaxValue - 1);
        var nodes = BoundedOption.Number("--nodes", "The number of nodes.", 5, 3, 9);
        var workloads = Of("--workload", "Run only these workloads. Repeatable.", SoakWorkloads.Names, all: true);
        var nemeses = Of("--nemesis", $"Use only these nemeses, and require each to take effect. Repeatable. Default: all that work here (lab.sh nemeses).", KnownNemeses.Names, all: false);
        var world = new Option<string>("--world")
        {
            Description = $"{Worlds.Processes}: the nodes inject network faults themselves. {Worlds.Namespaces}: each node has its own network namespace, and "
                + "iptables partitions them. This requires root, ip and iptables.",
            DefaultValueFactory = _ => Worlds.Processes,
        };
        world.AcceptOnlyFromAmong(Worlds.Processes, Worlds.Namespaces);
        var profile = new Option<string>("--profile")
        {
            Description = "The nodes' timeouts. With production, fewer faults last long enough to remove a member.",
            DefaultValueFactory = _ => SoakOptions.DefaultProfile,
        };
        profile.AcceptOnlyFromAmong(SoakOptions.DefaultProfile, "production");
        var settings = new Option<string[]>("--set")
        {
            Description = "Override a setting on every node, as path=value. Repeatable.",
            DefaultValueFactory = _ => [],
        };
        var report = new Option<DirectoryInfo?>("--report")
        {
            Description = "The folder for the last round's report. Default: actordist-runs/soak-TIME in the temporary folder.",
        };
        var keep = new Option<bool>("--keep") { Description = "Keep the nodes' logs and data even if the soak passes." };
        var json = new Option<bool>("--json") { Description = "Print only the JSON summary to stdout. Progress goes to stderr." };
        return new Command(
            "soak",
            "Run random workloads and faults on one cluster. It stops when the time is up or a check fails. "
            + "The nodes use TLS, a token and replica streams, as in production. "
            + "Exit code 0: every round held, 1: one was violated, 3: one is unknown. Example: lab.sh soak --minutes 60 --seed 7")
        {
            minutes, rounds, faultSeconds, seed, nodes, workloads, nemeses, world, profile, settings, report, keep, json,
        }.WithAction((parsed, cancellation) => RunAsync(
            new SoakOptions(
                TimeSpan.FromMinutes(parsed.GetValue(minutes)),
                parsed.GetValue(rounds),
                TimeSpan.FromSeconds(parsed.GetValue(faultSeconds)),
                parsed.GetValue(seed),
                parsed.GetValue(nodes),
                parsed.GetRequiredValue(workloads),
                [.. parsed.GetRequiredValue(nemeses).Select(name => KnownNemeses.Of(name).Name)],
                parsed.GetRequiredValue(world),
                parsed.GetRequiredValue(settings))
            {
                Profile = parsed.GetRequiredValue(profile),
            },
            parsed.GetValue(report)?.FullName,
            parsed.GetValue(keep),
            parsed.GetValue(json),
            cancellation));
    }

    private static async Task<int> RunAsync(SoakOptions options, string? report, bool keep, bool json, CancellationToken cancellation)
    {
        if (string.Equals(options.World, Worlds.Namespaces, StringComparison.Ordinal) && !OwnNamespace.IsEntered)
            return await OwnNamespace.RunAgainAsync(cancellation);
        var progress = new SoakProgress(onlyReport: json);
        options = options with { Nemeses = Possible(options, progress), RequiredNemeses = options.Nemeses };
        var soak = new SoakRun(
            options,
            report ?? Path.Combine(
                Path.GetTempPath(), "actordist-runs", string.Create(CultureInfo.InvariantCulture, $"soak-{DateTimeOffset.UtcNow:yyyyMMdd-HHmmss-fff}")),
            progress);
        var (verdict, reason) = (Verdict.Unknown, (string?)null);
        await progress.WhileAsync(async () => (verdict, reason) = await soak.RunAsync(keep, cancellation));
        progress.Verdict("soak", verdict, reason);
        Console.WriteLine(JsonSerializer.Serialize(Summary(options, soak, verdict, reason), Format));
        return verdict == Verdict.Violated ? ExitViolated
            : cancellation.IsCancellationRequested ? CommandAction.Cancelled
            : verdict == Verdict.Held ? CommandAction.Done
            : ExitUnknown;
    }

    private static object Summary(SoakOptions options, SoakRun soak, Verdict verdict, string? reason)
    {
        var rounds = soak.Rounds;
        return new
        {
            Verdict = verdict.ToString().ToLowerInvariant(),
            Reason = reason,
            options.Seed,
            Seconds = (int)soak.Elapsed.TotalSeconds,
            Rounds = rounds.Count,
            Held = rounds.Count(round => round.Verdict == Verdict.Held),
            Violated = rounds.Count(round => round.Verdict == Verdict.Violated),
            Unknown = rounds.Count(round => round.Verdict == Verdict.Unknown),
            Ok = rounds.Sum(round => (long)round.Ok),
            Failed = rounds.Sum(round => (long)round.Failed),
            UnknownOperations = rounds.Sum(round => (long)round.Unknown),
            Faults = rounds.Sum(round => (long)round.Faults),
            FaultsNotMade = rounds.Sum(round => (long)round.NotMade),
            WorstProgressMs = rounds.Max(round => round.ProgressMs),
            UnknownSeeds = rounds.Where(round => round.Verdict == Verdict.Unknown).Select(round => round.Seed),
            Again = rounds.Count > 0 && verdict == Verdict.Violated ? soak.Again(rounds[^1].Seed) : null,
            soak.Report,
        };
    }

    /// <summary>Returns the requested faults, or by default all that this machine supports. Prints why any are skipped.</summary>
    /// <exception cref="ClusterException">A requested fault is unavailable.</exception>
    private static IReadOnlyList<string> Possible(SoakOptions options, SoakProgress progress)
    {
        var possible = new List<string>();
        foreach (var nemesis in KnownNemeses.All.Where(each => options.Nemeses.Count == 0 || options.Nemeses.Contains(each.Name, StringComparer.Ordinal)))
        {
            var lack = nemesis.AffectsNoLink(["n1"], [.. Enumerable.Range(2, options.Nodes - 1).Select(number => $"n{number}")])
                ? $"it affects no link between {options.Nodes} nodes"
                : nemesis.Lacks(Machine.Own, options.World);
            if (lack is null)
                possible.Add(nemesis.Name);
            else if (options.Nemeses.Count == 0)
                progress.Line($"unavailable nemesis: {nemesis.Name}: {lack}");
            else
                throw new ClusterException($"{nemesis.Name} cannot be injected on this machine: {lack}");
        }

        return possible;
    }

    private static Option<string[]> Of(string name, string description, IReadOnlyList<string> names, bool all)
    {
        var option = new Option<string[]>(name) { Description = description, DefaultValueFactory = _ => all ? [.. names] : [] };
        option.AcceptOnlyFromAmong([.. names]);
        return option;
    }
}
