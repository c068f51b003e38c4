using System.Net.Sockets;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Membership.Discovery;
using ActorDist.Faults.Hocon;
using Akka.Configuration;

namespace ActorDist.Node.Configuration;

/// <summary>Parses <c>actordist.discovery</c>, which selects how a node finds its peers.</summary>
internal static class DiscoverySetting
{
    private const string Path = "actordist.discovery";

    /// <returns>Null if the node uses a static seed list.</returns>
    /// <exception cref="SettingException">The value is invalid, or a setting that it requires is missing.</exception>
    public static PeerSearch? Read(Config config, AddressFamily family)
    {
        var text = config.GetString(Path).Trim();
        if (string.Equals(text, "list", StringComparison.Ordinal))
            return null;
        // Also accept a space. HOCON requires quotes around a colon, and they are easy to forget in an environment variable.
        IPeerList list = text.Split([':', ' '], 2, StringSplitOptions.TrimEntries) switch
        {
            ["dns", var name] when HostAddress.ParseHost(name) is { } host => new DnsPeers(host.CanonicalHost),
            ["kubernetes", { Length: > 0 } service] => KubernetesPeers.Api() is { } api
                ? new KubernetesPeers(api, service, KubernetesPeers.UsualAccount)
                : throw new SettingException($"{Path} = {text} works only in a Kubernetes pod: KUBERNETES_SERVICE_HOST is not set."),
            _ => throw new SettingException($"{Path} must be list, dns:NAME or kubernetes:SERVICE; it is '{text}'."),
        };
        return config.Switch("actordist.takeover.evidence") && config.Whole("actordist.takeover.hello-port") is > 0 and var port
            ? new PeerSearch(list, port, family, config.Whole("actordist.node.replicas"))
            : throw new SettingException(
                $"{Path} = {text} requires crash evidence and the same actordist.takeover.hello-port on every node, such as 4054.");
    }
}
