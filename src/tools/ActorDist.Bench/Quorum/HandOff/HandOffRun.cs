using System.Diagnostics;
using ActorDist.Bench.Quorum.Endpoints;
using ActorDist.Bench.Quorum.Loads;
using ActorDist.Bench.Quorum.Reports;
using ActorDist.Bench.Registers;
using ActorDist.Bench.Registers.Memory;
using ActorDist.Bench.Registers.Nodes;
using ActorDist.Bench.Registers.Output;
using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Quorum.HandOff;

/// <summary>
/// Kills a node, writes until the others hold the requested number of hints, and restarts it. With n=2 on three nodes, each key has one
/// fallback, and two thirds of the keys have the dead node as a primary.
/// </summary>
internal sealed class HandOffRun(int hints, string profile, IReadOnlyList<string> settings, BenchTimeline timeline)
{
    private const string Bucket = "hinted";
    private const int LeastStep = 100;
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(50);

    /// <summary>Runs the benchmark.</summary>
    /// <exception cref="ClusterException">The handoff timed out.</exception>
    public async Task<HandOffRow> RunAsync(CancellationToken cancellation)
    {
        const string Section = $"actordist.quorum.buckets.{Bucket}";
        await using var system = new NodeSystem(profile, [.. settings, $"{Section}.n=2", $"{Section}.sloppy=on"]);
        return await timeline.ShowAsync("hand-off", async progress =>
        {
            await system.StartAsync(progress, cancellation);
            return await MeasureAsync(system, progress, cancellation);
        });
    }

    private static long HintsOf(IReadOnlyList<ReplicaReport> reports) => reports.Sum(report => report.Hints.Values.Sum());

    private async Task<HandOffRow> MeasureAsync(NodeSystem system, IProgress<string> progress, CancellationToken cancellation)
    {
        var (away, others) = (system.Members[^1], system.Members.SkipLast(1).ToArray());
        using var reports = new StoreReports(system.HttpOf(others[0]));
        progress.Report($"killing {away.Name}");
        await away.KillAsync(cancellation);
        var kept = await WriteAsync(others, reports, progress, cancellation);
        MemberMemory[] before = [.. others.Select(MemberMemory.Of)];
        timeline.Say($"  {kept:N0} hints are stored; starting {away.Name}");

        var clock = Stopwatch.StartNew();
        var back = away.RestartAsync(progress, cancellation);
        double? first = null;
        var most = before.ToDictionary(each => each.Member, StringComparer.Ordinal);
        IReadOnlyList<ReplicaReport> now = [];
        var isEmpty = await Polling.UntilAsync(
            async token =>
            {
                now = await reports.AllAsync(token);
                if (first is null && now.Sum(report => report.HandedOff) > 0)
                    first = clock.Elapsed.TotalSeconds;
                foreach (var memory in (back.IsCompletedSuccessfully ? system.Members : others).Select(MemberMemory.Of))
                {
                    if (!most.TryGetValue(memory.Member, out var known) || known.AnonymousBytes < memory.AnonymousBytes)
                        most[memory.Member] = memory;
                }

                return now.Any(report => report.HandedOff > 0) && HintsOf(now) == 0;
            },
            Timeout,
            Interval,
            cancellation);
        var end = clock.Elapsed.TotalSeconds;
        await back;
        if (!isEmpty)
            throw new ClusterException($"{HintsOf(now):N0} of {kept:N0} hints were left after {Timeout.TotalMinutes:0} minutes");
        now = await reports.AllAsync(cancellation);
        return new HandOffRow(
            kept,
            first!.Value,
            end - first.Value,
            now.Sum(report => report.HandedOff),
            now.Sum(report => report.HandOffBytes),
            before,
            [.. most.Values]);
    }

    private async Task<long> WriteAsync(
        IReadOnlyList<ISystemMember> others, StoreReports reports, IProgress<string> progress, CancellationToken cancellation)
    {
        using var endpoints = new EndpointRing(others, node => new QuorumEndpoint(node, Bucket));
        var load = new ObjectLoad(endpoints);
        var written = 0;
        while (true)
        {
            var kept = HintsOf(await reports.AllAsync(cancellation));
            if (kept >= hints)
                return kept;
            progress.Report($"{kept:N0} of {hints:N0} hints");
            var step = (int)Math.Max(LeastStep, hints - kept);
            await load.WriteAsync([.. Enumerable.Range(written, step)], cancellation);
            written += step;
        }
    }
}
