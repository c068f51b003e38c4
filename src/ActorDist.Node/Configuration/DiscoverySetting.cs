using System.Net.Sockets;
using ActorDist.Cluster.Hocon;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Membership.Discovery;
using Akka.Configuration;

namespace ActorDist.Node.Configuration;

/// <summary>The one setting that says how a node finds the others.</summary>
internal static class DiscoverySetting
{
    private const string Path = "actordist.discovery";

    /// <summary>Reads it.</summary>
    /// <param name="config">All settings.</param>
    /// <param name="family">Which kind of address this node listens at.</param>
    /// <returns>Null where the node has a list of seeds.</returns>
    /// <exception cref="SettingException">It says nothing that there is, or another setting is missing for it.</exception>
    public static PeerSearch? Read(Config config, AddressFamily family)
    {
        var text = config.GetString(Path).Trim();
        if (string.Equals(text, "list", StringComparison.Ordinal))
            return null;
        // HOCON takes a colon in quotes only, which is easily forgotten in the environment; a space does there.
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
