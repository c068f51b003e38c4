using ActorDist.Cluster.Faults.Links;

namespace ActorDist.Testbed;

/// <summary>A kind of random fault that can be injected and healed.</summary>
/// <param name="Name">Its name in reports.</param>
/// <param name="Begin">Injects one fault.</param>
public sealed record Nemesis(string Name, Func<TestedCluster, Random, Task<BegunFault>> Begin)
{
    /// <summary>Partitions a random minority from the other nodes.</summary>
    public static Nemesis Partition { get; } = OfLinks("partition", (cluster, random) =>
    {
        var (few, many) = Halves(cluster, random);
        return (new FaultShape.Partition(few, many), $"partition {string.Join(", ", few)} / {string.Join(", ", many)}");
    });

    /// <summary>Drops messages in one direction between two random nodes.</summary>
    public static Nemesis OneWay { get; } = OfLinks("one way", (cluster, random) =>
    {
        var drawn = Drawn(cluster, random);
        return (new FaultShape.Cut(drawn[0], drawn[1], OneWay: true), $"messages from {drawn[0]} to {drawn[1]} are dropped");
    });

    /// <summary>Delays all links by 100 ms, with jitter.</summary>
    public static Nemesis Slow { get; } = OfLinks(
        "slow", (_, _) => (new FaultShape.Slow(LinkRule.Slow("100ms", "50ms", rate: null, loss: null), From: null, To: null, OneWay: false), "every link is slow"));

    /// <summary>A node is killed, and started again later. In a simulation, two of three kills come just after a reply.</summary>
    public static Nemesis Kill { get; } = new("kill", async (cluster, random) =>
    {
        await (TestedCluster.Simulator?.AimCrashAsync() ?? Task.CompletedTask);
        var node = cluster.DrawTarget(random).Name;
        await cluster.KillAsync(node);
        return new BegunFault($"{node} was killed", () => cluster.StartAsync(node));
    });

    /// <summary>Pauses a random node until the fault ends.</summary>
    public static Nemesis Pause { get; } = new("pause", async (cluster, random) =>
    {
        var node = cluster.DrawTarget(random).Name;
        await cluster.PauseAsync(node);
        return new BegunFault($"{node} was paused", () => cluster.ResumeAsync(node));
    });

    private static Nemesis OfLinks(string name, Func<TestedCluster, Random, (FaultShape Shape, string What)> draw) =>
        new(name, async (cluster, random) =>
        {
            var (shape, what) = draw(cluster, random);
            await cluster.BreakAsync(shape);
            return new BegunFault(what, cluster.HealAsync);
        });

    private static (string[] Few, string[] Many) Halves(TestedCluster cluster, Random random)
    {
        var drawn = Drawn(cluster, random);
        var few = Math.Max(1, (drawn.Length - 1) / 2);
        return ([.. drawn[..few].Order(StringComparer.Ordinal)], [.. drawn[few..].Order(StringComparer.Ordinal)]);
    }

    /// <summary>The running nodes in random order, followed by the others.</summary>
    private static string[] Drawn(TestedCluster cluster, Random random)
    {
        string[] drawn = [.. cluster.Targets().Select(node => node.Name)];
        random.Shuffle(drawn);
        return [.. drawn.Union(cluster.Names, StringComparer.Ordinal)];
    }
}

/// <summary>An active fault.</summary>
/// <param name="What">A readable description.</param>
/// <param name="EndAsync">Heals the fault.</param>
public sealed record BegunFault(string What, Func<Task> EndAsync);
