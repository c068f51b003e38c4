using ActorDist.Bench.Registers.Etcd;
using ActorDist.Bench.Registers.Output;
using ActorDist.Harness.Links;
using ActorDist.Harness.Processes;

namespace ActorDist.Bench.Failover.ClientWait;

/// <summary>Measures what each fault costs the callers, on ActorDist and then on etcd, in the same network namespaces.</summary>
/// <param name="rounds">How often each fault is injected.</param>
/// <param name="chosen">The faults to measure, or none for all.</param>
/// <param name="report">Receives the results.</param>
/// <param name="timeline">Shows the progress.</param>
internal sealed class ClientWaitRun(int rounds, IReadOnlyList<string> chosen, ClientWaitReport report, BenchTimeline timeline)
{
    /// <summary>The victims of successive rounds, by their distance from the oldest node or the leader.</summary>
    private static readonly string[] Victims = ["the oldest node or leader", "the preferred node", "another node"];

    private static readonly TimeSpan ShortTime = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan RateWindow = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(10);

    public async Task RunAsync(string profile, CancellationToken cancellation)
    {
        var spec = ClusterSpec.Of(MemberFaults.Members, profile, freePorts: false, []).WithTls();
        await using var links = await NamespaceLinks.CreateAsync(spec.Nodes, cancellation);
        spec = spec with { Nodes = [.. spec.Nodes.Select(links.Inside)] };
        if (!File.Exists(GuideBalancer.Program))
            timeline.Say(GuideBalancer.HowToInstall);

        await MeasureAsync(new WaitedNodes(spec), links, cancellation);
        if (EtcdInstallation.Find() is { } etcd)
            await MeasureAsync(new WaitedEtcd(etcd, spec.Nodes), links, cancellation);
        else
            timeline.Say(EtcdInstallation.HowToInstall);
    }

    private static async Task<List<MeasuredRate>> RatesAsync(IReadOnlyList<Caller> callers, TimeSpan window, CancellationToken cancellation)
    {
        List<MeasuredRate> rates = [];
        foreach (var caller in callers)
        {
            foreach (var operation in caller.Operations.Where(each => each.Name is Caller.ScalingRequest or Caller.Put))
                rates.Add(new MeasuredRate(caller.Name, operation.Name, await CallerLoad.RateAsync(operation, window, cancellation)));
        }

        return rates;
    }

    /// <summary>Returns each caller's longest wait for each operation. All of them run at once.</summary>
    private static async Task<Dictionary<string, double>[]> WaitsAsync(
        IReadOnlyList<Caller> callers, Task until, CancellationToken cancellation)
    {
        var waits = await Task.WhenAll(callers.Select(WaitsOfAsync));
        await until;
        return waits;

        async Task<Dictionary<string, double>> WaitsOfAsync(Caller caller)
        {
            var longest = await Task.WhenAll(caller.Operations.Select(each => CallerLoad.LongestWaitAsync(each, until, cancellation)));
            return caller.Operations.Select(each => each.Name).Zip(longest).ToDictionary(StringComparer.Ordinal);
        }
    }

    private async Task MeasureAsync(IWaitedCluster started, NamespaceLinks links, CancellationToken cancellation)
    {
        await using var cluster = started;
        timeline.Say($"starting {cluster.Name}");
        await cluster.StartAsync(cancellation);
        var faults = new MemberFaults(cluster, links, cancellation);
        var names = MemberFaults.Names.Where(name => chosen.Count == 0 || chosen.Contains(name, StringComparer.Ordinal)).ToList();
        if (names.Exists(MemberFaults.IsSlow))
            await RatesAsync(cluster.Connect(first: 0), WarmUp, cancellation);

        foreach (var fault in names)
        {
            for (var number = 0; number < rounds; number++)
            {
                var round = await PrepareAsync(cluster, faults, fault, number, cancellation);
                if (MemberFaults.IsSlow(fault))
                    await MeasureSlowMemberAsync(round, faults, cancellation);
                else
                    await MeasureWaitsAsync(round, faults.BreakAsync(fault, round.Victim), cancellation);
            }
        }
    }

    private static async Task<Round> PrepareAsync(
        IWaitedCluster cluster, MemberFaults faults, string fault, int number, CancellationToken cancellation)
    {
        await faults.SuperviseAsync(ShortTime);
        var oldest = await cluster.SettleAsync(cancellation);
        var callers = cluster.Connect(first: (oldest + 1) % MemberFaults.Members);

        // The first calls through a restarted member open connections and compile code, so they are not measured.
        await WaitsAsync(callers, Task.Delay(ShortTime, cancellation), cancellation);
        var distance = number % Victims.Length;
        return new Round(fault, callers, (oldest + distance) % MemberFaults.Members, Victims[distance]);
    }

    private async Task MeasureWaitsAsync(Round round, Task until, CancellationToken cancellation)
    {
        var waits = await WaitsAsync(round.Callers, until, cancellation);
        foreach (var (caller, seconds) in round.Callers.Zip(waits))
        {
            report.Add(new ClientWaitReport.Wait(caller.Name, round.Fault, round.Role, seconds));
            var longest = string.Join(", ", seconds.Select(each => $"{each.Key} {each.Value:0.00} s"));
            timeline.Say($"{caller.Name}, {round.Fault} on {round.Role}: {longest}");
        }
    }

    /// <summary>The waits cover the start of the fault, and the rates show what it costs afterwards.</summary>
    private async Task MeasureSlowMemberAsync(Round round, MemberFaults faults, CancellationToken cancellation)
    {
        var before = await RatesAsync(round.Callers, RateWindow, cancellation);
        List<MeasuredRate> during = [];
        await faults.SlowDownAsync(round.Fault, round.Victim, async () =>
        {
            await MeasureWaitsAsync(round, Task.Delay(ShortTime, cancellation), cancellation);
            during = await RatesAsync(round.Callers, RateWindow, cancellation);
        });
        var after = await RatesAsync(round.Callers, RateWindow, cancellation);
        foreach (var (index, slow) in during.Index())
        {
            // Nodes get faster as their code is compiled, so the earlier rate alone would flatter the result.
            var healthy = Math.Max(before[index].PerSecond, after[index].PerSecond);
            report.Add(new ClientWaitReport.Rate(slow.Caller, round.Fault, round.Role, slow.Operation, healthy, slow.PerSecond));
            timeline.Say($"{slow.Caller}, {slow.Operation}: {slow.PerSecond:0} per second, from {healthy:0}");
        }
    }

    private sealed record Round(string Fault, IReadOnlyList<Caller> Callers, int Victim, string Role);

    private sealed record MeasuredRate(string Caller, string Operation, double PerSecond);
}
