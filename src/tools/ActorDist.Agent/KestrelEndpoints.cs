using Microsoft.Extensions.Configuration;

namespace ActorDist.Agent;

/// <summary>Moves the endpoints in an application's <c>Kestrel:Endpoints</c>, which would override <c>ASPNETCORE_URLS</c>.</summary>
/// <param name="node">This node.</param>
/// <param name="chosenUrls">The URLs that the user has set for this node.</param>
internal sealed class KestrelEndpoints(ClusterFile.Node node, IReadOnlyList<string> chosenUrls)
{
    /// <summary>The first plain HTTP endpoint, or else a new one, gets the node's HTTP port. The system chooses the others.</summary>
    public void Move(IConfigurationBuilder settings)
    {
        var endpoints = settings.Build().GetSection("Kestrel:Endpoints").GetChildren()
            .Where(endpoint => endpoint["Url"]?.Contains("://unix:", StringComparison.Ordinal) is false)
            .ToLookup(endpoint => chosenUrls.Contains(endpoint["Url"], StringComparer.Ordinal));
        var isPortTaken = endpoints[true].Any(endpoint => endpoint["Url"]!.Contains($":{node.AppPort}", StringComparison.Ordinal));
        var main = isPortTaken ? null : endpoints[false].FirstOrDefault(IsPlainHttp);
        var urls = endpoints[false].ToDictionary(
            endpoint => $"{endpoint.Path}:Url",
            string? (endpoint) => $"{endpoint["Url"]!.Split(':')[0]}://{node.Host}:{(endpoint == main ? node.AppPort : 0)}",
            StringComparer.Ordinal);
        if (endpoints.Count > 0 && !isPortTaken && main is null)
            urls["Kestrel:Endpoints:ActorDist:Url"] = $"http://{node.Host}:{node.AppPort}";
        if (urls.Count > 0)
            settings.AddInMemoryCollection(urls);
    }

    private static bool IsPlainHttp(IConfigurationSection endpoint) =>
        endpoint["Url"]!.StartsWith("http:", StringComparison.OrdinalIgnoreCase)
        && !string.Equals(endpoint["Protocols"], "Http2", StringComparison.OrdinalIgnoreCase);
}
