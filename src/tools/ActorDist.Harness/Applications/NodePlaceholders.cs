using System.Collections.Frozen;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Harness.Applications;

/// <summary>The values of the placeholders in one node's arguments, variables and settings.</summary>
internal static class NodePlaceholders
{
    public static Dictionary<string, string> Of(string home, ClusterSpec cluster, NodeSpec node, IEnumerable<NodeSpec> seeds)
    {
        var members = cluster.Members().ToList();
        var values = new Dictionary<string, string>(PortsOf(node), StringComparer.Ordinal)
        {
            ["name"] = node.Name,
            ["number"] = $"{node.Number}",
            ["ports"] = string.Join(',', members.Select(member => member.Port)),
            ["seeds"] = string.Join(',', seeds.Select(seed => seed.Address)),
            ["data"] = new AppFolders(Path.Combine(home, node.Name)).Data.Replace('\\', '/'),
            ["shared"] = Path.Combine(home, AppSpec.SharedFolder).Replace('\\', '/'),
        };
        foreach (var dependency in cluster.App!.Dependencies)
            values[$"host:{dependency.Name}"] = node.Host;
        foreach (var name in node.NamedPorts?.Keys ?? [])
            values[$"endpoints:{name}"] = string.Join(',', members.Select(member => $"{member.Host}:{member.NamedPorts![name]}"));
        foreach (var other in cluster.Nodes)
        {
            foreach (var (name, port) in PortsOf(other))
                values[$"{other.Name}.{name}"] = port;
        }

        return values;
    }

    private static Dictionary<string, string> PortsOf(NodeSpec node)
    {
        var ports = new Dictionary<string, string>(StringComparer.Ordinal) { ["port"] = $"{node.Port}", ["http"] = $"{node.AppPort}" };
        foreach (var (name, port) in node.NamedPorts ?? FrozenDictionary<string, int>.Empty)
            ports[$"port:{name}"] = $"{port}";
        return ports;
    }
}
