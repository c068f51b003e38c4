using ActorDist.Testbed.Processes;

namespace ActorDist.AppTest.Runs;

/// <summary>Draws the faults of a test from its seed. Each round has every requested kind, so no seed leaves one out.</summary>
internal static class FaultSchedule
{
    /// <summary>A larger cluster does not need a kill of every node.</summary>
    private const int MaxKills = 3;

    public static IReadOnlyList<FaultKind> Default { get; } = [.. Enum.GetValues<FaultKind>().Except([FaultKind.Blackout])];

    public static string Names => string.Join(", ", Enum.GetValues<FaultKind>().Select(NameOf));

    public static string NameOf(FaultKind kind) => $"{kind}".ToLowerInvariant();

    /// <summary>Reads names, or lists of names with commas. Null if there are none.</summary>
    /// <exception cref="ClusterException">A name is unknown.</exception>
    public static IReadOnlyList<FaultKind>? Parse(IReadOnlyList<string> lists)
    {
        var names = lists.SelectMany(list => list.ToLowerInvariant().Split([',', ' '], StringSplitOptions.RemoveEmptyEntries)).ToList();
        var known = Enum.GetValues<FaultKind>().ToDictionary(NameOf, StringComparer.Ordinal);
        if (names.Find(name => name is not "none" && !known.ContainsKey(name)) is { } wrong)
            throw new ClusterException($"There is no fault '{wrong}'. Use none, or any of: {Names}.");
        return names.Count == 0 ? null : [.. names.Where(known.ContainsKey).Select(name => known[name]).Distinct()];
    }

    /// <summary>Why a cluster cannot have a kind of fault, or null.</summary>
    public static string? ObstacleTo(FaultKind kind, int members, int dependencies) => kind switch
    {
        FaultKind.Database when dependencies == 0 => "the application has no database that the lab knows. Name it with --dependency",
        FaultKind.Slow or FaultKind.Cut or FaultKind.Partition or FaultKind.Isolate when members < 2 => "the cluster has one member",
        _ => null,
    };

    public static IReadOnlyList<PlannedFault> Draw(
        int seed, IReadOnlyList<FaultKind> kinds, int rounds, IReadOnlyList<string> nodes, IReadOnlyList<string> members)
    {
        var random = new Random(seed);
        var faults = new List<PlannedFault>();
        for (var round = 0; round < rounds; round++)
        {
            // Each node of a small cluster is killed, so one of the kills hits the oldest, with its singletons.
            var kills = Shuffled(nodes).Take(kinds.Contains(FaultKind.Kill) ? MaxKills : 0)
                .Select((node, index) => Create(FaultKind.Kill, node) with { Variant = index });
            var others = kinds.Where(kind => kind != FaultKind.Kill).Select(kind => Create(kind, Shuffled(members)[0]));
            var drawn = Shuffled([.. kills, .. others]);

            // An isolated node is downed and comes back empty, which would hide what the shorter faults have left in its memory.
            faults.AddRange(drawn.OrderBy(fault => fault.Kind is FaultKind.Isolate or FaultKind.Blackout));
        }

        return [.. faults.Select((fault, index) => fault with { Number = index + 1 })];

        PlannedFault Create(FaultKind kind, string node)
        {
            var peer = Shuffled(members).FirstOrDefault(other => !string.Equals(other, node, StringComparison.Ordinal), node);
            return new PlannedFault(kind, node, peer, random.Next());
        }

        T[] Shuffled<T>(IReadOnlyList<T> items)
        {
            T[] copy = [.. items];
            random.Shuffle(copy);
            return copy;
        }
    }
}

internal enum FaultKind
{
    /// <summary>SIGKILL, right after an acknowledgement and while other writes are under way.</summary>
    Kill,

    /// <summary>SIGTERM, as in a deployment.</summary>
    Stop,

    Pause,

    /// <summary>All links between the nodes are slow.</summary>
    Slow,

    /// <summary>Two nodes cannot reach each other, but both reach the rest.</summary>
    Cut,

    /// <summary>One node reaches no other for a few seconds.</summary>
    Partition,

    /// <summary>One node reaches no other until they have removed it and taken over its work.</summary>
    Isolate,

    /// <summary>One node's link to a dependency is slow, and then cut. A simulated database first fails some requests.</summary>
    Database,

    /// <summary>All nodes are killed at once.</summary>
    Blackout,
}

/// <summary>One fault. It has its own seed, so that leaving it out does not change the others.</summary>
internal sealed record PlannedFault(FaultKind Kind, string Node, string Peer, int Seed)
{
    /// <summary>Its position in the test, from 1.</summary>
    public int Number { get; init; }

    /// <summary>For a kill: 0 has healthy links, 1 slow ones, and 2 also a cut one.</summary>
    public int Variant { get; init; }
}
