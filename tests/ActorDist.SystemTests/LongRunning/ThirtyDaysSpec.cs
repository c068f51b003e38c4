using System.Globalization;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Links;
using ActorDist.Harness.Processes;
using Xunit;

namespace ActorDist.SystemTests.LongRunning;

/// <summary>
/// Thirty days of 24 s on three processes, with retention times and caches scaled to match. Each day has traffic, a partition, a restart
/// and a backup. The faults strike n2 and n3, because a return would free whatever the actor system of n1 has leaked.
/// </summary>
[FullTier]
public sealed class ThirtyDaysSpec() : ClusterTest(RealCluster.Of(3, Downing.OnCrashOrTimeout, Retention) with
{
    Cloud = CloudSpec.Of(freePort: true, buildTime: "0"),
})
{
    private const int Days = 30;
    private const int Week = 7;

    private static readonly TimeSpan Day = TimeSpan.FromSeconds(24);

    private static readonly string[] Retention =
    [
        "actordist.idempotency.remember=24s",
        "actordist.requests.retention=24s",
        "actordist.registers.collect-after=10s",
        "actordist.registers.prepared-bytes=64KiB",
        "actordist.registers.recent-bytes=64KiB",
        "actordist.log.file-size=32KiB",
        "actordist.events.kept=256",
        "akka.cluster.distributed-data.pruning-interval=1s",
        "akka.cluster.distributed-data.max-pruning-dissemination=24s",
        "akka.cluster.distributed-data.pruning-marker-time-to-live=120s",
        "akka.cluster.distributed-data.durable.pruning-marker-time-to-live=120s",
    ];

    private FaultSwitchLinks Links => new(() => Cluster.Nodes);

    [Fact]
    public async Task Each_figure_of_the_last_week_stays_within_its_tolerance_of_the_second()
    {
        var days = new List<IReadOnlyList<Usage>>();
        for (var day = 0; day < Days; day++)
        {
            days.Add(await LiveAsync(day));
        }

        var grown = new List<string>();
        foreach (var name in days.SelectMany(day => day).Select(usage => usage.Name).Distinct(StringComparer.Ordinal))
        {
            var daily = days.ConvertAll(day =>
                day.FirstOrDefault(usage => usage.Name.Equals(name, StringComparison.Ordinal)) ?? new Usage(name, 0));
            var second = daily[Week..(2 * Week)];
            var last = daily[^Week..];
            var line = $"{name}: {Range(second)} in the second week, {Range(last)} in the last";
            TestContext.Current.TestOutputHelper!.WriteLine(line);

            // A figure varies from day to day, so only a week that lies wholly above the other shows growth.
            if (last.Min(usage => usage.Value) > second.Max(usage => usage.Value + usage.Tolerance))
                grown.Add(line);
        }

        var rounds = new Uri(Cluster.Nodes[0].Spec.Http, DailyTraffic.Counter);
        var counted = await NodeHttp.SendAsync(HttpMethod.Get, rounds, body: null, RealCluster.Deadline, Cancellation);
        Assert.Equal($"{Days * DailyTraffic.Rounds}", counted.BodyText);
        Assert.True(grown.Count == 0, string.Join('\n', grown));
    }

    private static string Range(List<Usage> week) => string.Create(
        CultureInfo.InvariantCulture, $"{week.Min(usage => usage.Value):0.#} to {week.Max(usage => usage.Value):0.#}");

    private async Task<IReadOnlyList<Usage>> LiveAsync(int day)
    {
        var evening = Task.Delay(Day, Cancellation);
        var steady = Cluster.Node("n1");
        var cutOff = Cluster.Node(day % 2 == 0 ? "n2" : "n3");
        var restarted = Cluster.Others(steady, cutOff)[0];
        var traffic = new DailyTraffic(steady, day, Cancellation).RunAsync();

        await Links.BreakAsync(new LinkFault.Partition([cutOff.Name], [restarted.Name, steady.Name]), Cancellation);
        await RealCluster.WaitOutsideAsync([cutOff], Cancellation);
        await Links.HealAsync(Cancellation);
        await Cluster.ReadyAsync(Cancellation);

        if (day % 3 == 0)
            await restarted.KillAsync(Cancellation);
        else
            await restarted.StopAsync(ClusterControl.LeaveTimeout, Cancellation);
        var disk = NodeUsage.OfDisk(restarted);
        await Cluster.ResetAsync(Cancellation);
        await traffic;

        var backup = await BackUpAsync(day);
        await evening;
        return [.. await NodeUsage.OfProcessAsync(steady, Cancellation), .. disk, backup];
    }

    private async Task<Usage> BackUpAsync(int day)
    {
        var name = $"day-{day}.backup";
        var node = Cluster.Nodes[day % 3];
        using var pbm = Script.StartInHome("scripts/pbm", Home.Folder, $"127.0.0.1:{node.Spec.PbmPort}", "backup", "create", "-f", name);
        var result = await pbm.EndAsync();
        Assert.True(result.ExitCode == 0, $"{result}");
        return new Usage("backups left on the node", Directory.GetFiles(Path.Combine(node.DataFolder, "backups")).Length);
    }
}
