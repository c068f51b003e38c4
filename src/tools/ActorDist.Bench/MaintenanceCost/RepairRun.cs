using System.Diagnostics;
using System.Globalization;
using ActorDist.Bench.Curves;
using ActorDist.Bench.Registers.Loads;
using ActorDist.Bench.Registers.Nodes;
using ActorDist.Bench.Registers.Output;
using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.MaintenanceCost;

/// <summary>Restarts a replica that missed many registers, while 64 clients write other keys through the two remaining nodes.</summary>
internal sealed class RepairRun(int missed, int bytes, BenchTimeline timeline)
{
    private const int BusyKeys = 1000;
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan Window = TimeSpan.FromSeconds(1);

    /// <exception cref="ClusterException">The repair did not end in time, or the replica lacks a register afterwards.</exception>
    public async Task<Result> RunAsync(CancellationToken cancellation)
    {
        await using var system = new NodeSystem("production", []);
        return await timeline.ShowAsync("repair", async progress =>
        {
            await system.StartAsync(progress, cancellation);
            return await MeasureAsync(system, progress, cancellation);
        });
    }

    private async Task<Result> MeasureAsync(NodeSystem system, IProgress<string> progress, CancellationToken cancellation)
    {
        var away = system.Members[^1];
        using var clients = new ItemClients([.. system.Members.SkipLast(1)]);
        var busy = new Population(BusyKeys, ItemOperations.PutRegister(bytes));
        var all = busy with { Items = BusyKeys + missed };
        await away.KillAsync(cancellation);
        progress.Report($"writing {missed} registers without {away.Name}");
        await clients.MakeAsync(all, 0, cancellation);

        var clock = Stopwatch.StartNew();
        await away.RestartAsync(progress, cancellation);
        progress.Report("repairing under load");
        var repair = WaitForRepairAsync();
        var during = await RatesAsync(_ => repair.IsCompleted);
        var seconds = await repair;

        progress.Report("measuring the same load on equal replicas");
        var after = await RatesAsync(windows => windows == during.Count);

        // Verify the repair with stale reads, which show only the node's own disk. Do not retry a miss, because the read itself repairs the
        // key.
        progress.Report($"reading every register from {away.Name}");
        using var repaired = new ItemClients([away]);
        await repaired.MakeAsync(
            all with
            {
                Make = async (node, item, token) =>
                    await node.ChangeAsync(Call.Get($"v1/registers/{BenchKeys.Name(item)}?read=stale"), seen: null, token) is var reply
                    && reply.Error is null
                        ? reply
                        : throw new ClusterException($"{away.Name} lacks {BenchKeys.Name(item)} after its repair: {reply.Error}"),
            },
            BusyKeys,
            cancellation);
        progress.Report("measuring idle replicas");
        var idle = await Task.WhenAll(system.Members.Select(member => IdleShareAsync(member.Pid, cancellation)));
        return new Result(missed, seconds, during.Average(), after.Average(), 100 * idle.Max());

        async Task<double> WaitForRepairAsync() => await Polling.UntilAsync(
            async token => (await RepairReport.ReadAsync(system.HttpOf(system.Members[0]), token)).GetValueOrDefault(away.Name), Timeout, Window, cancellation)
            ? clock.Elapsed.TotalSeconds
            : throw new ClusterException($"{away.Name} was not repaired within {Timeout.TotalMinutes:0} minutes.");

        async Task<List<double>> RatesAsync(Func<int, bool> isOver)
        {
            List<double> rates = [];
            do
            {
                rates.Add((await clients.MeasureAsync(busy, TimeSpan.Zero, Window, cancellation)).OpsPerSecond);
            }
            while (!isOver(rates.Count));
            return rates;
        }
    }

    /// <summary>The share of a core that a node's register engine and replica streams use. Comparing replicas is part of that.</summary>
    private static async Task<double> IdleShareAsync(int pid, CancellationToken cancellation)
    {
        // After a load, replicas spend up to 64 s saving which states are chosen.
        await Task.Delay(70 * Window, cancellation);
        var threads = Directory.GetDirectories($"/proc/{pid}/task")
            .Where(thread => File.ReadAllText($"{thread}/comm").Trim() is "registers" or "replica-stream").ToList();
        if (threads is [])
            throw new ClusterException($"Process {pid} has no register threads to measure.");
        var (before, clock) = (Nanoseconds(), Stopwatch.StartNew());
        await Task.Delay(10 * Window, cancellation);
        return (Nanoseconds() - before) / clock.Elapsed.TotalNanoseconds;

        long Nanoseconds() => threads.Sum(thread => long.Parse(File.ReadAllText($"{thread}/schedstat").Split(' ')[0], CultureInfo.InvariantCulture));
    }

    /// <summary><paramref name="Seconds"/> includes the node's start. The rates are puts per second, over equally long times.</summary>
    public sealed record Result(int Missed, double Seconds, double RateDuring, double RateAfter, double IdlePercent);
}
