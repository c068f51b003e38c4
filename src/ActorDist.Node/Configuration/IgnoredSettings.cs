using Akka.Configuration;
using Akka.Configuration.Hocon;

namespace ActorDist.Node.Configuration;

/// <summary>Finds the settings that the user gave, but that the actor system does not run with.</summary>
internal static class IgnoredSettings
{
    private const string Tcp = "akka.remote.dot-netty.tcp.";

    /// <summary>Returns each such setting with the reason. A reason never quotes an arbitrary value, which could be a secret.</summary>
    /// <param name="given">The node's file, environment and command line.</param>
    /// <param name="effective">The actor system's configuration.</param>
    /// <param name="peers">The addresses and seeds that the node derived from the settings.</param>
    public static IEnumerable<(string Path, string Reason)> Find(Config given, Config effective, PeerSettings peers)
    {
        foreach (var (path, value) in KnownSettings.Leaves(given).Where(leaf => !leaf.Value.IsObject()))
        {
            if (WhyIgnored(path, value, effective, peers) is { } reason)
                yield return (path, reason);
        }
    }

    private static string? WhyIgnored(string path, HoconValue value, Config effective, PeerSettings peers) => path switch
    {
        NodeRoles.Setting => WhyRolesAreMissing(value, effective),
        "akka.cluster.seed-nodes" => WhySeedsAreUnused(value, peers),

        // The node resolves these itself, and passes the result to Akka in another form.
        Tcp + "hostname" or Tcp + "public-hostname" => null,

        // Akka.Hosting selects the provider in code, and leaves the setting as it is.
        "akka.actor.provider" when IsClusterProvider(value.GetString()) => null,
        "akka.actor.provider" => "A node always uses the cluster provider",
        _ when HaveSameValue(value, effective.GetValue(path)) => null,
        "akka.loggers" => "Akka's events go to the node's log, which actordist.log configures",
        "akka.cluster.seed-node-timeout" => "The node repeats its join by itself. Only the first seed of a new cluster uses it",
        Tcp + "transport-class" => "TLS and fault injection install their own transport",
        _ => "The node replaces it with a value that it requires",
    };

    private static string? WhyRolesAreMissing(HoconValue roles, Config effective)
    {
        string[] missing = [.. roles.GetStringList().Except(effective.GetStringList(NodeRoles.Setting), StringComparer.Ordinal)];
        if (missing.Length == 0)
            return null;

        return $"These roles are reserved, and only the others apply: {string.Join(", ", missing)}";
    }

    /// <summary>Akka's list differs by design: the node adds the peers that it remembers, or contacts them itself.</summary>
    private static string? WhySeedsAreUnused(HoconValue seeds, PeerSettings peers)
    {
        var usesDiscovery = peers.Search is not null;
        return usesDiscovery && seeds.GetStringList().Count > 0 ? "The node finds its peers through actordist.discovery" : null;
    }

    private static bool IsClusterProvider(string provider) =>
        provider is "cluster" || provider.StartsWith("Akka.Cluster.ClusterActorRefProvider", StringComparison.Ordinal);

    private static bool HaveSameValue(HoconValue given, HoconValue? effective) =>
        effective is not null && string.Equals(given.ToString(), effective.ToString(), StringComparison.Ordinal);
}
