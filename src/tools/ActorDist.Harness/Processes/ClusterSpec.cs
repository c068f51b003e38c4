using System.Text.Json.Serialization;
using ActorDist.Core;
using ActorDist.Harness.Applications;
using ActorDist.Testbed.Processes;

namespace ActorDist.Harness.Processes;

/// <summary>A cluster's start-up settings, saved so that a node restarts with the same ones.</summary>
/// <param name="Profile">The HOCON profile of every node: demo, production or lab.</param>
/// <param name="Replicas">How many replicas majorities are counted over.</param>
/// <param name="FreePorts">Whether nodes got free ports instead of the documented ones.</param>
/// <param name="Settings">HOCON settings over the profile, each <c>path=value</c>.</param>
/// <param name="Nodes">The nodes, by their numbers.</param>
internal sealed record ClusterSpec(
    string Profile, int Replicas, bool FreePorts, IReadOnlyList<string> Settings, IReadOnlyList<NodeSpec> Nodes)
{
    /// <summary>The number of seed nodes. With fewer, a restarted first seed could bootstrap a separate cluster.</summary>
    private const int SeedCount = 3;

    /// <summary>The available HOCON profiles.</summary>
    public static IReadOnlyList<string> Profiles { get; } = ["demo", "production", "lab", "stage", "debug"];

    /// <summary>The simulated cloud that runs with the nodes; null for none.</summary>
    public CloudSpec? Cloud { get; init; }

    /// <summary>The port of the lab's dashboard, or null if the cluster has none.</summary>
    public int? DashboardPort { get; init; }

    /// <summary>The name of the mutant that all nodes run, or null for the real node.</summary>
    public string? Mutant { get; init; }

    /// <summary>Whether the nodes bootstrap only in a folder without data. If false, they require no permit.</summary>
    public bool UsesPermit { get; init; }

    /// <summary>The user's application, or null if the nodes are ActorDist's.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public AppSpec? App { get; init; }

    /// <summary>A cluster of n1 to nN.</summary>
    /// <exception cref="ClusterException">The number of nodes is out of range.</exception>
    public static ClusterSpec Of(int nodes, string profile, bool freePorts, IReadOnlyList<string> settings) =>
        nodes is >= 1 and <= NodeSpec.MaxNodes
            ? new ClusterSpec(profile, nodes, freePorts, settings, [.. Enumerable.Range(1, nodes).Select(i => Place(i, freePorts))])
            : throw new ClusterException($"A cluster has 1 to {NodeSpec.MaxNodes} nodes; {nodes} were asked for.");

    /// <summary>The nodes that join the Akka cluster. An application may have others, such as a web front end.</summary>
    public IEnumerable<NodeSpec> Members() => Nodes.Where(node => App?.IsMember(node.Number) ?? true);

    /// <summary>The nodes to which the lab may send an application's requests.</summary>
    public IEnumerable<NodeSpec> TrafficNodes() => Nodes.Where(node => App?.GetsTraffic(node.Number) ?? true);

    /// <summary>The seed nodes.</summary>
    public IEnumerable<NodeSpec> Seeds() => Members().Take(SeedCount);

    /// <summary>The same cluster with one more node.</summary>
    public ClusterSpec With(string name)
    {
        var added = Place(NodeSpec.NumberOf(name), FreePorts) with { Tls = Nodes.Any(node => node.Tls) };
        if (App is not null)
            added = added.ForApplication();
        return AppPorts.Assign(this with { Nodes = [.. Nodes.Append(added).OrderBy(node => node.Number)] });
    }

    /// <summary>The same cluster secured as in production: mutual TLS between nodes, and HTTPS with a token for clients.</summary>
    public ClusterSpec WithTls() => this with { Nodes = [.. Nodes.Select(node => node with { Tls = true })] };

    /// <summary>A copy with HOCON overrides for one node, each as <c>path=value</c>.</summary>
    public ClusterSpec WithSettings(string name, params string[] settings) => this with
    {
        Nodes = [.. Nodes.Select(node => string.Equals(node.Name, name, StringComparison.Ordinal) ? node with { Settings = settings } : node)],
    };

    /// <summary>A copy in which a node has a clock skew, such as 250ms or -5s, from its next start.</summary>
    /// <exception cref="ClusterException">The node does not exist, or the skew is not a duration.</exception>
    public ClusterSpec WithClockSkew(string name, string skew)
    {
        if (!DurationText.TryParse(skew, out _))
        {
            throw new ClusterException($"The clock skew '{skew}' is not a duration such as 250ms or -5s.");
        }

        return Nodes.Any(node => string.Equals(node.Name, name, StringComparison.Ordinal))
            ? this with
            {
                Nodes = [.. Nodes.Select(node => string.Equals(node.Name, name, StringComparison.Ordinal) ? node with { ClockSkew = skew } : node)],
            }
            : throw new ClusterException($"The cluster has no node '{name}'; it has {Names.Of(Nodes.Select(node => node.Name))}.");
    }

    private static NodeSpec Place(int number, bool freePorts) =>
        freePorts ? NodeSpec.WithFreePorts(number) : NodeSpec.WithDefaultPorts(number);
}
