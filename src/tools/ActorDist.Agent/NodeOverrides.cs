using ActorDist.Harness.Applications;
using Akka.Actor;
using Akka.Configuration;

namespace ActorDist.Agent;

/// <summary>The addresses, seeds and roles that go before an application's own settings. They depend only on the arguments.</summary>
internal static class NodeOverrides
{
    private const string SeedNodes = "akka.cluster.seed-nodes";

    /// <param name="settings">The launcher's settings for the node.</param>
    /// <param name="node">The node.</param>
    /// <param name="system">The name of the actor system. If it is null, the lab's seeds cannot be named, and the list is empty.</param>
    /// <param name="own">The application's settings, if they are known.</param>
    public static string Of(AgentSettings settings, ClusterFile.Node node, string? system, Config? own) => $$"""
        akka.remote.dot-netty.tcp {
          hostname = "{{node.Host}}"
          public-hostname = "{{node.Host}}"
          port = {{node.Port}}
          public-port = {{node.Port}}
        }
        {{Joining(settings, system, own ?? Config.Empty)}}
        {{settings.Hocon}}
        """;

    private static string Joining(AgentSettings settings, string? system, Config own)
    {
        if (!settings.IsMember)
            return "";
        if (settings.OwnJoin)
            return own.GetStringList(SeedNodes, []) is { Count: > 0 } listed ? SeedSetting(Move(listed, settings.Members)) : "";

        var scheme = own.GetBoolean("akka.remote.dot-netty.tcp.enable-ssl") ? "akka.ssl.tcp" : "akka.tcp";
        var seeds = system is null ? [] : settings.Seeds.Select(seed => $"{scheme}://{system}@{seed}");

        // The nodes start together, so the first attempt to join is often too early.
        return $"akka.cluster.seed-node-timeout = 1s\n{SeedSetting(seeds)}";
    }

    /// <summary>The first seed becomes the first member, and so on. A list that names only members stays as it is.</summary>
    private static IEnumerable<string> Move(IList<string> seeds, IReadOnlyList<string> members)
    {
        var addresses = seeds.Select(Address.Parse).ToList();
        if (addresses.TrueForAll(seed => members.Contains($"{seed.Host}:{seed.Port}", StringComparer.Ordinal)))
            return seeds;
        return addresses.Zip(members, (seed, member) => $"{seed.Protocol}://{seed.System}@{member}");
    }

    private static string SeedSetting(IEnumerable<string> seeds) =>
        $"{SeedNodes} = [{string.Join(", ", seeds.Select(seed => $"\"{seed}\""))}]";
}
