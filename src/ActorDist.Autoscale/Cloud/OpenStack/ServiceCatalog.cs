using System.Text.Json.Nodes;

namespace ActorDist.Autoscale.Cloud.OpenStack;

/// <summary>The catalog that Keystone sends with a token: each service's endpoints, by region and interface.</summary>
internal static class ServiceCatalog
{
    public const string Version = "v2.1";

    /// <summary>Finds the compute service's address.</summary>
    /// <param name="catalog">The service catalog.</param>
    /// <param name="region">The region. May be empty if the cloud has only one.</param>
    /// <param name="face">The interface: public, internal or admin.</param>
    /// <exception cref="KeystoneException">No endpoint matches, the region is ambiguous, or the endpoint is insecure.</exception>
    public static Uri Compute(JsonNode? catalog, string region, string face)
    {
        var all = (catalog as JsonArray ?? [])
            .Where(service => (string?)service!["type"] is "compute")
            .SelectMany(service => (service!["endpoints"] as JsonArray ?? []).OfType<JsonObject>())
            .Where(endpoint => string.Equals((string?)endpoint["interface"], face, StringComparison.Ordinal))
            .ToArray();
        var regions = all.Select(RegionOf).Distinct(StringComparer.Ordinal).ToArray();
        if (region.Length == 0 && regions.Length > 1)
            throw new KeystoneException($"The compute service is in several regions. Set region_name to one of {string.Join(", ", regions)}.");
        var found = Array.Find(all, endpoint => region.Length == 0 || string.Equals(RegionOf(endpoint), region, StringComparison.Ordinal));
        if (found is null || !Uri.TryCreate(((string?)found["url"])?.TrimEnd('/') + "/", UriKind.Absolute, out var address))
        {
            throw new KeystoneException(
                $"The catalog has no {face} endpoint of a compute service{(region.Length == 0 ? "" : $" in region {region}; it has {string.Join(", ", regions)}")}.");
        }

        return OpenStackSettings.KeepsSecrets(address)
            ? OpenStackSettings.Versioned(address, Version)
            : throw new KeystoneException($"The catalog has the compute service at {address}, where the token would travel in the clear. Set interface to one that uses HTTPS.");
    }

    private static string RegionOf(JsonObject endpoint) => (string?)endpoint["region_id"] ?? (string?)endpoint["region"] ?? "";
}
