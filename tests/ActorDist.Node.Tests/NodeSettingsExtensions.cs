using ActorDist.Node.Configuration;

namespace ActorDist.Node.Tests;

internal static class NodeSettingsExtensions
{
    /// <summary>The seeds as host:port.</summary>
    public static string[] SeedHosts(this NodeSettings settings) => [.. settings.Peers.Seeds.Select(seed => $"{seed.Host}:{seed.Port}")];
}
