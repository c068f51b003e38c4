namespace ActorDist.Cluster.AkkaBindings;

/// <summary>The actors that receive <see cref="AkkaTicks"/> and <see cref="ShardHomes"/>. A wrong path only delays a failover.</summary>
internal static class AkkaPaths
{
    public const string ClusterDaemon = "/system/cluster/core/daemon";
    public const string AllCoordinators = "/system/sharding/*" + CoordinatorSuffix;

    private const string CoordinatorSuffix = "Coordinator/singleton/coordinator";

    public static string Region(string typeName) => $"/system/sharding/{Uri.EscapeDataString(typeName)}";

    public static string Coordinator(string typeName) => Region(typeName) + CoordinatorSuffix;
}
