using System.CommandLine;
using ActorDist.Bench.Registers.Kills;
using ActorDist.Bench.Registers.Loads;
using ActorDist.Bench.Registers.Memory;
using ActorDist.Bench.Registers.Output;
using ActorDist.Harness.Commands;
using ActorDist.Harness.Processes;
using static ActorDist.Harness.Commands.BoundedOption;

namespace ActorDist.Bench.Registers;

/// <summary><c>lab bench-registers</c>.</summary>
internal static class BenchRegistersCommand
{
    private const int ExitSlower = 4;

    private static readonly Option<int> Seconds = Number("--seconds", "Seconds to measure each workload.", 5, 1, 600);
    private static readonly Option<int> Rounds = Number("--rounds", "Alternating measurements per workload and system. Results are medians.", 1, 1, 99);
    private static readonly Option<int> WarmUp = Number(
        "--warm-up", "Seconds of warm-up after each start. A short warm-up also measures JIT compilation.", 40, 0, 600);
    private static readonly Option<int> KeyCount = BenchKeys.CountOption();
    private static readonly Option<int> Rate = Number("--rate", "With --kill: total writes per second.", 400, 10, 10_000);

    private static readonly Option<bool> Kill = new("--kill")
    {
        Description = "Measure only the gap in writes when each member is killed in turn.",
    };

    private static readonly Option<bool> Down = new("--down") { Description = "Kill one member of each system before measuring." };

    private static readonly Option<int?> Keys = Optional(
        "--keys", "Measure only memory and disk use while loading this many keys.", 1, 100_000_000);

    private static readonly Option<string> System = new Option<string>("--system")
    {
        Description = $"{SystemNames.Ours}, {SystemNames.Etcd} or {SystemNames.Both}.",
        DefaultValueFactory = _ => SystemNames.Both,
    }.AcceptOnlyFromAmong(SystemNames.Ours, SystemNames.Etcd, SystemNames.Both);

    private static readonly Option<bool> Leader = new("--leader")
    {
        Description = "Send the requests of concurrent etcd clients to its leader. By default, each client calls all members in turn.",
    };

    private static readonly Option<string> Profile = new Option<string>("--profile")
    {
        Description = "The nodes' settings profile.",
        DefaultValueFactory = _ => "production",
    }.AcceptOnlyFromAmong([.. ClusterSpec.Profiles]);

    private static readonly Option<string[]> Set = new("--set")
    {
        Description = "Override a node setting, as path=value. Repeatable.",
        DefaultValueFactory = _ => [],
    };

    private static readonly Option<string?> Program = new("--program") { Description = "The node executable. Default: this build." };

    private static readonly Option<string?> Beside = new("--beside")
    {
        Description = "Compare with this node executable instead of etcd. bench.sh compare builds one.",
    };

    private static readonly Option<string[]> Only = new Option<string[]>("--only") { Description = "Run only the workloads with this name. Repeatable." }
        .AcceptOnlyFromAmong([.. BenchWorkload.All.Select(workload => workload.Name).Distinct(StringComparer.Ordinal)]);

    private static readonly Option<bool> NoTls = new("--no-tls") { Description = "Run both systems without TLS, and ActorDist without a token." };

    private static readonly Option<int?> RoundTrip = Optional(
        "--round-trip", "Add this round-trip time between the members of both systems, in milliseconds.", 1, 200);

    private static readonly Option<bool> Json = new("--json") { Description = "Print JSON instead of tables." };

    /// <summary>Builds the command.</summary>
    public static Command Create()
    {
        var command = new Command(
            "bench-registers",
            "Compare registers with etcd. Measures three durable members of each in turn, with TLS for clients and between "
            + "members. Exit code 0: success, 1: could not run, or increments were lost or duplicated, 3: operations failed "
            + "or had unknown outcomes, 4: slower than --beside. Example: bench.sh registers --rounds 3")
        {
            Seconds, Rounds, WarmUp, KeyCount, Kill, Rate, Down, Keys, System, Leader, Profile, Set, Program, Beside, Only,
            NoTls, RoundTrip, Json,
        };
        command.Validators.Add(result =>
        {
            if (result.GetValue(Down) && (result.GetValue(Kill) || result.GetValue(Leader)))
                result.AddError("--down cannot be combined with --kill or --leader, which require all three members.");
            if (result.GetResult(RoundTrip) is not null
                && (result.GetValue(NoTls) || (result.GetValue(Beside) ?? result.GetValue(Program)) is not null))
            {
                result.AddError("--round-trip cannot be combined with --no-tls, --beside or --program: streams without TLS bypass the delay.");
            }
        });
        return command.WithAction(RunAsync);
    }

    private static async Task<int> RunAsync(ParseResult parsed, CancellationToken cancellation)
    {
        var system = parsed.GetRequiredValue(System);
        var options = new BenchOptions(
            new LoadOptions(
                parsed.GetValue(KeyCount),
                TimeSpan.FromSeconds(parsed.GetValue(WarmUp)),
                TimeSpan.FromSeconds(parsed.GetValue(Seconds))),
            parsed.GetValue(Rounds),
            parsed.GetValue(Beside) is not null ? [SystemNames.Other, SystemNames.Ours]
                : string.Equals(system, SystemNames.Both, StringComparison.Ordinal) ? [SystemNames.Ours, SystemNames.Etcd]
                : [system],
            parsed.GetValue(Leader),
            parsed.GetRequiredValue(Profile),
            parsed.GetRequiredValue(Set))
        {
            Network = new BenchNetwork(!parsed.GetValue(NoTls), TimeSpan.FromMilliseconds(parsed.GetValue(RoundTrip) ?? 0)),
            Program = parsed.GetValue(Program),
            Beside = parsed.GetValue(Beside),
            IsOneDown = parsed.GetValue(Down),
            Workloads = parsed.GetValue(Only) is [_, ..] only
                ? [.. BenchWorkload.All.Where(workload => only.Contains(workload.Name, StringComparer.Ordinal))]
                : BenchWorkload.All,
        };
        var (kill, keys) = (parsed.GetValue(Kill), parsed.GetValue(Keys));
        var timeline = new BenchTimeline();
        var systems = new SystemSource(options, timeline);
        var machine = BenchMachine.Here();
        timeline.Say(machine.ToString());

        var report = new BenchReport(
            machine,
            options,
            kill || keys is not null ? null : await new ComparisonRun(options, systems).RunAsync(cancellation),
            kill ? await new KillRun(options, parsed.GetValue(Rate), systems, timeline).RunAsync(cancellation) : null,
            keys is { } count ? await new MemoryRun(count, systems, timeline).RunAsync(cancellation) : null);
        Print(report, parsed.GetValue(Json));
        return !report.IsClean ? CommandAction.NotClean
            : report.Comparison?.Any(row => row.IsSlower) is true ? ExitSlower
            : CommandAction.Done;
    }

    private static void Print(BenchReport report, bool json)
    {
        if (json)
        {
            Console.WriteLine(report.ToJson());
            return;
        }

        Console.WriteLine($"{report.Machine}; shared by clients and members; {report.Options.Network}");
        if (report.Comparison is { } comparison)
            ComparisonTable.Print(comparison, report.Options);
        if (report.Kills is { } kills)
            KillTable.Print(kills);
        if (report.Memory is { } memory)
            MemoryTable.Print(memory);
    }
}
