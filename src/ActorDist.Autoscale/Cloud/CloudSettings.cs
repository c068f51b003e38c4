using ActorDist.Autoscale.Cloud.OpenStack;
using ActorDist.Faults.Hocon;
using Akka.Configuration;

namespace ActorDist.Autoscale.Cloud;

/// <summary>The settings under <c>actordist.autoscale.cloud</c>.</summary>
/// <param name="Url">The simulated cloud's address, or null if it is not used.</param>
/// <param name="Timeout">The timeout of one call. A call that times out has an unknown outcome.</param>
/// <param name="MaxConnections">The maximum number of concurrent calls from this node.</param>
internal sealed record CloudSettings(Uri? Url, TimeSpan Timeout, int MaxConnections)
{
    private const string Section = "actordist.autoscale.cloud";

    /// <summary>The OpenStack settings, or null if OpenStack is not used.</summary>
    public OpenStackSettings? OpenStack { get; init; }

    /// <summary>Whether a cloud is configured.</summary>
    public bool IsConfigured => Url is not null || OpenStack is not null;

    /// <summary>Reads the settings.</summary>
    /// <exception cref="ConfigurationException">A setting is invalid.</exception>
    public static CloudSettings From(Config root)
    {
        var cloud = root.GetConfig(Section);
        var url = cloud.GetString("url");
        Uri? address = null;
        if (url.Length > 0 && (!Uri.TryCreate(url, UriKind.Absolute, out address) || address.Scheme is not ("http" or "https")))
        {
            throw new ConfigurationException($"{Section}.url must be an http or https address, or empty; it is '{url}'.");
        }

        var timeout = cloud.Time("timeout", Section);
        if (timeout < TimeSpan.FromMilliseconds(50) || timeout > TimeSpan.FromMinutes(5))
        {
            throw new ConfigurationException($"{Section}.timeout must be 50ms to 5m; it is {timeout.TotalMilliseconds}ms.");
        }

        var openStack = OpenStackSettings.From(cloud, Environment.GetEnvironmentVariables());
        if (address is not null && openStack is not null)
        {
            throw new ConfigurationException($"{Section} sets both url and openstack. Remove one of them.");
        }

        var connections = cloud.Whole("max-connections", Section);
        return connections is >= 1 and <= 1024
            ? new CloudSettings(address, timeout, connections) { OpenStack = openStack }
            : throw new ConfigurationException($"{Section}.max-connections must be 1 to 1024; it is {connections}.");
    }
}
