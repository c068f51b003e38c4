using ActorDist.Bench.Registers.Etcd;
using ActorDist.Bench.Registers.Output;
using ActorDist.Testbed.Links;
using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Failover;

/// <summary>Measures a client's longest wait during each fault, on ActorDist and then on etcd, in the same network namespaces.</summary>
internal sealed class ClientWaitRun(NamespaceLinks links, int rounds, BenchTimeline timeline)
{
    private static readonly string[] Machines = ["n1", "n2", "n3"];

    /// <summary>Longer than ActorDist's failover in the production profile.</summary>
    private static readonly TimeSpan LongFault = TimeSpan.FromSeconds(20);

    /// <summary>An isolated node has shut down by then, but has not rejoined.</summary>
    private static readonly TimeSpan Turn = TimeSpan.FromSeconds(12);

    private static readonly TimeSpan ShortTime = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan SupervisorInterval = TimeSpan.FromMilliseconds(100);

    private delegate Task Fault(IWaitedCluster cluster, WaitingClient client, int victim, CancellationToken cancellation);

    public static async Task<List<ClientWaitRow>> RunAsync(
        string profile, int rounds, BenchTimeline timeline, CancellationToken cancellation)
    {
        var spec = ClusterSpec.Of(Machines.Length, profile, freePorts: false, ["actordist.requests.single-record=on"]).WithTls();
        await using var links = await NamespaceLinks.CreateAsync(spec.Nodes, cancellation);
        spec = spec with { Nodes = [.. spec.Nodes.Select(links.Inside)] };
        var run = new ClientWaitRun(links, rounds, timeline);
        var rows = await run.MeasureAsync(new WaitedNodes(spec), cancellation);
        if (EtcdInstallation.Find() is { } etcd)
            rows.AddRange(await run.MeasureAsync(new WaitedEtcd(etcd, spec.Nodes), cancellation));
        else
            timeline.Say(EtcdInstallation.HowToInstall);
        return rows;
    }

    private static Fault Sending(Signal signal, TimeSpan duration) => async (cluster, client, victim, cancellation) =>
    {
        var process = cluster.ProcessOf(victim);
        client.Avoid(victim);
        if (!process.Send(signal))
            throw new ClusterException($"The member of {cluster.Name} on {Machines[victim]} ended before its fault.");
        await Task.Delay(duration, cancellation);
        process.Send(Signal.Kill);
    };

    private static async Task SuperviseAsync(IWaitedCluster cluster, TimeSpan duration, CancellationToken cancellation)
    {
        var end = Task.Delay(duration, cancellation);
        using var timer = new PeriodicTimer(SupervisorInterval);
        while (await timer.WaitForNextTickAsync(cancellation) && !end.IsCompleted)
            cluster.Supervise();
    }

    private Fault Isolating(int members, TimeSpan each) => async (cluster, client, victim, cancellation) =>
    {
        foreach (var member in Enumerable.Range(victim, members).Select(turn => turn % Machines.Length))
        {
            string[] isolated = [Machines[member]];
            client.Avoid(member);
            string[] others = [.. Machines.Except(isolated, StringComparer.Ordinal)];
            await links.BreakAsync(new LinkFault.Partition(isolated, others), cancellation);
            await SuperviseAsync(cluster, each, cancellation);
            if (await links.HealAsync(cancellation) is null)
                throw new ClusterException($"The isolation of {isolated[0]} dropped no packet.");
        }
    };

    private async Task<List<ClientWaitRow>> MeasureAsync(IWaitedCluster started, CancellationToken cancellation)
    {
        (string Name, Fault Inject)[] faults =
        [
            ("kill", Sending(Signal.Kill, ShortTime)),
            ("pause", Sending(Signal.Stop, LongFault)),
            ("isolation", Isolating(members: 1, LongFault)),
            ("one isolation after another", Isolating(Machines.Length, Turn)),
        ];
        await using var cluster = started;
        timeline.Say($"starting {cluster.Name}");
        await cluster.StartAsync(cancellation);
        List<ClientWaitRow> rows = [];
        foreach (var (name, inject) in faults)
        {
            List<double?> waits = [];
            for (var round = 1; round <= rounds; round++)
            {
                waits.Add(await RoundAsync(cluster, inject, cancellation));
                timeline.Say($"{cluster.Name}, {name} {round} of {rounds}: the longest wait was {waits[^1]:0.00} s");
            }

            rows.Add(new ClientWaitRow(cluster.Name, name, Spread.Of(waits)!));
        }

        return rows;
    }

    private static async Task<double> RoundAsync(IWaitedCluster cluster, Fault inject, CancellationToken cancellation)
    {
        // The first writes through a restarted member open connections and compile code, so they are not measured.
        var client = new WaitingClient(cluster, Machines.Length);
        await SuperviseAsync(cluster, ShortTime, cancellation);
        await cluster.SettleAsync(cancellation);
        await client.RunAsync(Task.Delay(ShortTime, cancellation), cancellation);
        var victim = await cluster.SettleAsync(cancellation);
        return await client.RunAsync(inject(cluster, client, victim, cancellation), cancellation);
    }
}

/// <summary>The longest waits of all rounds of one fault.</summary>
internal sealed record ClientWaitRow(string System, string Fault, Spread LongestWait);
