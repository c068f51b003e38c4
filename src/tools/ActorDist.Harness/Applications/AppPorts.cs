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

    /// <summary>Adds a free port for each name that a node lacks. It changes nothing for ActorDist nodes.</summary>
    public static ClusterSpec Assign(ClusterSpec spec) => Assign(spec, FreePorts.Next);

    /// <summary>The same with another source of ports.</summary>
    public static ClusterSpec Assign(ClusterSpec spec, Func<int> nextPort)
    {
        if (spec.App is not { } app)
            return spec;

        var ofBuilds = app.Builds.SelectMany(build => build.Arguments.Concat(build.Variables));
        var texts = ofBuilds.Concat(app.Arguments).Concat(app.Variables).Concat(spec.Settings);
        var names = WellKnown.Select(port => port.Name).Concat(texts.SelectMany(Placeholders.PortsIn)).ToList();
        return spec with { Nodes = [.. spec.Nodes.Select(node => node with { NamedPorts = Complete(node, names, nextPort) })] };
    }

    /// <summary>The HOCON that moves the well-known ports.</summary>
    public static IEnumerable<string> SettingsOf(NodeSpec node) => WellKnown
        .Where(port => node.NamedPorts?.ContainsKey(port.Name) is true)
        .Select(port => $"{port.Setting} = {node.NamedPorts![port.Name]}");

    private static Dictionary<string, int> Complete(NodeSpec node, List<string> names, Func<int> nextPort)
    {
        var ports = node.NamedPorts?.ToDictionary(StringComparer.Ordinal) ?? new Dictionary<string, int>(StringComparer.Ordinal);
        foreach (var name in names.Where(name => !ports.ContainsKey(name)))
            ports[name] = nextPort();
        return ports;
    }
}
