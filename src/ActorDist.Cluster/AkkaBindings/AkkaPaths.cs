using Akka.Actor;

namespace ActorDist.Cluster.AkkaBindings;

/// <summary>The actors that receive <see cref="AkkaTicks"/> and <see cref="ShardHomes"/>. A wrong path only delays a failover.</summary>
internal static class AkkaPaths
{
    /// <summary>The daemon's supervisor, which logs its crash.</summary>
    public const string ClusterCore = "/system/cluster/core";

    public const string ClusterDaemon = ClusterCore + "/daemon";

    private const string CoordinatorSuffix = "Coordinator/singleton/coordinator";

    public static string AllCoordinators(ActorSystem system) => $"{Guardian(system)}/*{CoordinatorSuffix}";

    public static string Region(ActorSystem system, string typeName) => $"{Guardian(system)}/{Uri.EscapeDataString(typeName)}";

    public static string Coordinator(ActorSystem system, string typeName) => Region(system, typeName) + CoordinatorSuffix;

    private static string Guardian(ActorSystem system) =>
        $"/system/{system.Settings.Config.GetString("akka.cluster.sharding.guardian-name", "sharding")}";
}
