using ActorDist.Cluster.Health;

namespace ActorDist.Cluster.Commands.Palettes;

/// <summary>The palettes that every node offers, whatever it runs.</summary>
public static class StandardPalettes
{
    /// <summary>The standard palettes, with a log level that cannot be changed.</summary>
    public static IReadOnlyList<CommandPaletteHandler> Create() => Create(log: null);

    /// <summary>New handlers of <c>actor</c>, <c>cluster</c>, <c>cluster-sharding</c>, <c>log</c>, <c>phi</c> and <c>system</c>; one list
    /// serves one actor system.</summary>
    /// <param name="log">From which level on the node logs; null where nobody may change it.</param>
    public static IReadOnlyList<CommandPaletteHandler> Create(ILogThreshold? log = null) => Create(log, doctor: null);

    internal static IReadOnlyList<CommandPaletteHandler> Create(ILogThreshold? log, ClusterDoctor? doctor) =>
    [
        new ActorPalette(),
        new ClusterPalette { Doctor = doctor },
        new ShardingPalette(),
        new LogPalette(log),
        new PhiPalette(),
        new SystemPalette(),
    ];
}
