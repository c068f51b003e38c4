namespace ActorDist.Cluster.AkkaBindings;

/// <summary>The steps of a join for which Akka has no public call.</summary>
internal static class AkkaJoin
{
    private const string TypeName = "Akka.Cluster.InternalClusterAction+Join, Akka.Cluster";

    /// <summary>Stops all attempts to join, which Akka otherwise repeats for ever. A member ignores it.</summary>
    /// <remarks>An empty seed list does not work: it leaves the search for a seed running, and crashes a daemon that has joined.</remarks>
    public static void Abandon(Akka.Cluster.Cluster cluster)
    {
        // A join to one address ends the search for a seed. No process can listen on port 0.
        var nowhere = cluster.SelfAddress.WithPort(0);
        cluster.Join(nowhere);

        // The daemon drops that join for a newer one, which it then rejects for its protocol.
        cluster.Join(nowhere.WithProtocol("abandoned"));
    }

    /// <summary>
    /// Creates this node's request, for another member's <see cref="AkkaPaths.ClusterDaemon"/>. Akka sends one only until the first member
    /// has accepted it.
    /// </summary>
    public static object RequestOf(Akka.Cluster.Cluster cluster)
    {
        var type = Type.GetType(TypeName, throwOnError: true)!;
        return Activator.CreateInstance(type, cluster.SelfUniqueAddress, cluster.SelfRoles, cluster.Settings.AppVersion)!;
    }
}
