using ActorDist.NodeVerification.Simulation;

namespace ActorDist.Course.Maelstrom.Services;

/// <summary>The built-in services, keyed by their network names.</summary>
internal static class AllServices
{
    /// <summary>Creates the services with empty state.</summary>
    public static IReadOnlyDictionary<string, IService> Create(SeededRandom random) => new Dictionary<string, IService>(StringComparer.Ordinal)
    {
        ["lin-kv"] = new LinearizableStore(),
        ["seq-kv"] = new SequentialStore(random),
        ["lww-kv"] = new LastWriteWinsStore(random),
        ["lin-tso"] = new TimestampOracle(),
    };
}
