using System.CommandLine;
using ActorDist.Bench.Commands;
using ActorDist.Bench.Registers.Kills;
using ActorDist.Bench.Registers.Loads;
using ActorDist.Bench.Registers.Memory;
using ActorDist.Bench.Registers.Output;
using ActorDist.Testbed.Processes;
using static ActorDist.Bench.Commands.BoundedOption;

namespace ActorDist.Bench.Registers;

/// <summary><c>lab bench-registers</c>.</summary>
internal static class BenchRegistersCommand
{
    private const int ExitSlower = 4;

    private static readonly Option<int> Seconds = Number("--seconds", "How long each workload is measured.", 5, 1, 600);
    private static readonly Option<int> Rounds = Number("--rounds", "How often each workload is measured on each system, in turns; medians are shown.", 1, 1, 99);
    private static readonly Option<int> WarmUp = Number(
        "--warm-up", "Seconds of all workloads mixed after each start. On two cores, less measures code still being compiled.", 40, 0, 600);
    private static readonly Option<int> Rate = Number("--rate", "With --kill: writes a second, all doors together.", 400, 10, 10_000);

    private static readonly Option<bool> Kill = new("--kill")
    {
        Description = "Instead: kill each member in turn under steady writes and show the gap in writes.",
    };

    private static readonly Option<bool> Down = new("--down") { Description = "One member of each system is killed after the start, and stays dead." };

    private static readonly Option<int?> Keys = Optional(
        "--keys", "Instead: load so many keys and show memory and disk of every member after each 100,000.", 1, 100_000_000);

    private static readonly Option<string> System = new("--system")
    {
        Description = $"{SystemNames.Ours}, {SystemNames.Etcd} or {SystemNames.Both}.",
        DefaultValueFactory = _ => SystemNames.Both,
    };

    private static readonly Option<bool> Leader = new("--leader")
    {
        Description = "All clients of etcd go to its leader, instead of round its members: spares it the forwarding.",
    };

    private static readonly Option<string> Profile = new("--profile")
    {
        Description = "The settings of every node of ours.",
        DefaultValueFactory = _ => "production",
    };

    private static readonly Option<string[]> Set = new("--set")
    {
        Description = "A setting over the profile, path=value; may be repeated.",
        DefaultValueFactory = _ => [],
    };

    private static readonly Option<string?> Program = new("--program") { Description = "The node's program, where it is not that of this build." };

    private static readonly Option<string?> Beside = new("--beside")
    {
        Description = "The program of another version of the node, which runs in etcd's place. bench.sh compare builds it.",
    };

    private static readonly Option<string[]> Only = new("--only") { Description = "Run only the workloads with this name. Repeatable." };

    private static readonly Option<bool> NoTls = new("--no-tls") { Description = "Run both systems without TLS, and ActorDist without a token." };

    private static readonly Option<int?> RoundTrip = Optional(
        "--round-trip", "Add this round-trip time between the members of both systems, in milliseconds.", 1, 200);

    private static readonly Option<bool> Json = new("--json") { Description = "One JSON object instead of tables." };

    /// <summary>The command.</summary>
    public static Command Create()
    {
        System.AcceptOnlyFromAmong(SystemNames.Ours, SystemNames.Etcd, SystemNames.Both);
        Profile.AcceptOnlyFromAmong([.. ClusterSpec.Profiles]);
        Only.AcceptOnlyFromAmong([.. BenchWorkload.All.Select(workload => workload.Name).Distinct(StringComparer.Ordinal)]);
        var command = new Command(
            "bench-registers",
            "Compare registers with etcd. Registers of three fresh durable nodes beside three members of etcd, in turns, each over its own network "
            + "protocol. Exit code 0: every operation was done, 1: could not run or increments were lost or doubled, 3: operations failed "
            + "or are unknown, 4: slower than the version beside it. Example: bench.sh registers --rounds 3")
        {
            Seconds, Rounds, WarmUp, Kill, Rate, Down, Keys, System, Leader, Profile, Set, Program, Beside, Only, NoTls, RoundTrip, Json,
        };
        command.Validators.Add(result =>
        {
            if (result.GetValue(Down) && (result.GetValue(Kill) || result.GetValue(Leader)))
                result.AddError("--down goes with neither --kill nor --leader, which need all three members.");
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
                BenchKeys.DefaultCount,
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
            kill || keys is not null ? null : await new ComparisonRun(options, systems, timeline).RunAsync(cancellation),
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
            ComparisonTable.Print(comparison);
        if (report.Kills is { } kills)
            KillTable.Print(kills);
        if (report.Memory is { } memory)
            MemoryTable.Print(memory);
    }
}
