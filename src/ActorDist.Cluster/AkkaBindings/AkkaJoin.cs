namespace ActorDist.Cluster.AkkaBindings;

/// <summary>Akka's request to join a cluster. Its public API sends one only until the first member has accepted it.</summary>
internal static class AkkaJoin
{
    private const string TypeName = "Akka.Cluster.InternalClusterAction+Join, Akka.Cluster";

    /// <summary>Creates this node's request, for another member's <see cref="AkkaPaths.ClusterDaemon"/>.</summary>
    public static object RequestOf(Akka.Cluster.Cluster cluster)
    {
        var type = Type.GetType(TypeName, throwOnError: true)!;
        return Activator.CreateInstance(type, cluster.SelfUniqueAddress, cluster.SelfRoles, cluster.Settings.AppVersion)!;
    }
}
