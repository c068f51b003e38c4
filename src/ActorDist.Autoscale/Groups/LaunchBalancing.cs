using System.Text.Json;
using ActorDist.Autoscale.Cloud;

namespace ActorDist.Autoscale.Groups;

/// <summary>
/// Parses a launch configuration's load balancer settings, in Otter's format: <c>args.loadBalancers</c> (up to 5 entries of
/// <c>{loadBalancerId, port, type}</c>) and <c>args.draining_timeout</c> (30 to 3600 s).
/// </summary>
internal static class LaunchBalancing
{
    /// <summary>Reads the settings from a stored launch configuration, which the API has already validated.</summary>
    public static LoadBalancing Of(ReadOnlySpan<byte> launch)
    {
        if (launch.IndexOf("loadBalancers"u8) < 0)
            return LoadBalancing.None;
        var reader = new Utf8JsonReader(launch);
        using var document = JsonDocument.ParseValue(ref reader);
        var args = document.RootElement.GetProperty("args");
        return args.TryGetProperty("loadBalancers", out var balancers)
            ? new LoadBalancing(
                [.. balancers.EnumerateArray().Select(one => new LoadBalancer(one.GetProperty("loadBalancerId").ToString(), one.GetProperty("port").GetInt32()))],
                args.TryGetProperty("draining_timeout", out var seconds) ? seconds.GetInt32() : 0)
            : LoadBalancing.None;
    }
}
