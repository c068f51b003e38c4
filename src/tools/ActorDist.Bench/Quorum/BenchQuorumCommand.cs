using System.CommandLine;
using ActorDist.Bench.Quorum.AntiEntropy;
using ActorDist.Bench.Quorum.HandOff;
using ActorDist.Bench.Quorum.Loads;
using ActorDist.Bench.Quorum.Output;
using ActorDist.Bench.Quorum.Siblings;
using ActorDist.Bench.Registers.Loads;
using ActorDist.Bench.Registers.Output;
using ActorDist.Harness.Commands;
using ActorDist.Harness.Processes;
using static ActorDist.Harness.Commands.BoundedOption;

namespace ActorDist.Bench.Quorum;

/// <summary><c>lab bench-quorum</c>.</summary>
internal static class BenchQuorumCommand
{
    private const int MostHints = 1_000_000;
    private const int MostKeys = 100_000_000;

    private const string Setting =
        "both stores: three nodes of the same program, 64 clients over HTTP/2 with TLS, 256-byte values. Two of three replicas must "
        + "answer, and writes are synced to disk with group commit. DistributedData: LWWRegister, WriteMajority and "
        + "ReadMajority, durable keys.";

    private static readonly Option<int> Seconds = Number("--seconds", "Seconds to measure each workload.", 5, 1, 600);
    private static readonly Option<int> Rounds = Number("--rounds", "Alternating measurements per workload and store. Results are medians.", 3, 1, 99);
    private static readonly Option<int> WarmUp = Number(
        "--warm-up", "Seconds of warm-up after each start. A short warm-up also measures JIT compilation.", 40, 0, 600);

    private static readonly Option<int?> Hints = Optional(
        "--hints", "Measure only the hand-off of this many hints to a restarted node.", 1, MostHints);

    private static readonly Option<int?> Keys = Optional(
        "--keys", "Measure only memory while loading this many keys, and anti-entropy over them.", 1, MostKeys);

    private static readonly Option<bool> Clocks = new("--clocks") { Description = "Measure only comparing and merging vector clocks with five entries." };
    private static readonly Option<bool> Siblings = new("--siblings") { Description = "Measure only sibling resolution." };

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

    private static readonly Option<string?> Beside = new("--beside")
    {
        Description = "Compare with the quorum store of another build's node program, instead of with DistributedData.",
    };

    private static readonly Option<bool> Json = new("--json") { Description = "Print JSON instead of tables." };

    /// <summary>Builds the command.</summary>
    public static Command Create()
    {
        return new Command(
            "bench-quorum",
            "Measure the quorum store. Compares three durable nodes with Akka.DistributedData's durable majority reads and writes, "
            + "then measures vector clocks and sibling resolution. Exit code 0: success, 1: could not run, 3: operations "
            + "failed, had unknown outcomes or were incomplete. Examples: bench.sh quorum --rounds 1; bench.sh quorum --hints 100000; "
            + "bench.sh quorum --keys 1000000 --json")
        {
            Seconds, Rounds, WarmUp, Hints, Keys, Clocks, Siblings, Profile, Set, Beside, Json,
        }.WithAction(RunAsync);
    }

    private static async Task<int> RunAsync(ParseResult parsed, CancellationToken cancellation)
    {
        var (hints, keys) = (parsed.GetValue(Hints), parsed.GetValue(Keys));
        var (clocks, siblings) = (parsed.GetValue(Clocks), parsed.GetValue(Siblings));
        var isAll = hints is null && keys is null && !clocks && !siblings;
        var (profile, settings) = (parsed.GetRequiredValue(Profile), parsed.GetRequiredValue(Set));
        var load = new LoadOptions(
            BenchKeys.DefaultCount,
            TimeSpan.FromSeconds(parsed.GetValue(WarmUp)),
            TimeSpan.FromSeconds(parsed.GetValue(Seconds)));
        var timeline = new BenchTimeline();
        var beside = parsed.GetValue(Beside);
        var machine = BenchMachine.Here();
        timeline.Say(machine.ToString());

        var report = new QuorumBenchReport(
            machine,
            beside is null ? Setting : $"this build beside {beside}: three nodes each, 64 clients over HTTP/2 with TLS, 256-byte values, r=2 and w=2.",
            isAll ? await new StoreComparison(load, parsed.GetValue(Rounds), profile, settings, timeline) { Beside = beside }.RunAsync(cancellation) : null,
            (isAll && beside is null) || clocks ? ClockTimings.Measure() : null,
            (isAll && beside is null) || siblings ? await new ResolutionRun(profile, settings, timeline).RunAsync(cancellation) : null,
            hints is { } hintCount ? await new HandOffRun(hintCount, profile, settings, timeline).RunAsync(cancellation) : null,
            keys is { } keyCount ? await new KeysRun(keyCount, profile, settings, timeline).RunAsync(cancellation) : null);
        if (parsed.GetValue(Json))
            Console.WriteLine(report.ToJson());
        else
            QuorumTables.Print(report);
        return report.IsClean ? CommandAction.Done : CommandAction.NotClean;
    }
}
