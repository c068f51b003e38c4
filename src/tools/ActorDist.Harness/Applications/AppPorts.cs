using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Harness.Applications;

/// <summary>Gives each node of an application its own further ports. A node keeps them across restarts.</summary>
internal static class AppPorts
{
    /// <summary>Libraries that listen on a fixed port by default, with the name and the setting of that port.</summary>
    private static readonly (string Name, string Setting)[] WellKnown =
    [
        ("management", "akka.management.http.port"),
        ("management", "akka.management.http.bind-port"),
        ("petabridge", "petabridge.cmd.port"),
    ];

    public static IEnumerable<string> WellKnownNames => WellKnown.Select(port => port.Name);

    /// <summary>Adds a free port for each name that a node lacks. It changes nothing for ActorDist nodes.</summary>
    public static ClusterSpec Assign(ClusterSpec spec) => Assign(spec, FreePorts.Next);

    /// <summary>The same with another source of ports.</summary>
    public static ClusterSpec Assign(ClusterSpec spec, Func<int> nextPort)
    {
        if (spec.App is not { } app)
            return spec;

        // A node that keeps an older build still needs that build's ports, also those of a node that is added.
        var earlier = spec.Nodes.SelectMany(node => node.NamedPorts?.Keys ?? []);
        List<string> names = [.. WellKnownNames, .. app.Dependencies.Select(each => each.Name), .. NamedByUser(spec), .. earlier];
        return spec with { Nodes = [.. spec.Nodes.Select(WithPorts)] };

        // Only a member serves pbm.
        NodeSpec WithPorts(NodeSpec node) =>
            node with { NamedPorts = Complete(node, names, nextPort), PbmPort = app.IsMember(node.Number) ? node.PbmPort : 0 };
    }

    /// <summary>The names of the ports in an application's placeholders.</summary>
    public static IEnumerable<string> NamedByUser(ClusterSpec spec)
    {
        var ofBuilds = spec.App!.Builds.SelectMany(build => build.Arguments.Concat(build.Variables));
        return ofBuilds.Concat(spec.App.Arguments).Concat(spec.App.Variables).Concat(spec.Settings).SelectMany(Placeholders.PortsIn);
    }

    /// <summary>The HOCON that moves the well-known ports, and Akka.Management's host.</summary>
    public static IEnumerable<string> SettingsOf(NodeSpec node)
    {
        if (node.NamedPorts is not { } ports)
            yield break;

        // Cluster Bootstrap forms a cluster only on a node that finds its own address among the discovered ones.
        yield return $"akka.management.http.hostname = \"{node.Host}\"";
        yield return $"akka.management.http.bind-hostname = \"{node.Host}\"";

        // By default it expects one node per host, and would ignore the other nodes on this one.
        yield return "akka.management.cluster.bootstrap.contact-point.filter-on-fallback-port = off";
        foreach (var (name, setting) in WellKnown.Where(port => ports.ContainsKey(port.Name)))
            yield return $"{setting} = {ports[name]}";
    }

    private static Dictionary<string, int> Complete(NodeSpec node, List<string> names, Func<int> nextPort)
    {
        var ports = node.NamedPorts?.ToDictionary(StringComparer.Ordinal) ?? new Dictionary<string, int>(StringComparer.Ordinal);
        foreach (var name in names.Where(name => !ports.ContainsKey(name)))
            ports[name] = nextPort();
        return ports;
    }
}
