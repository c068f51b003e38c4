using System.Globalization;
using ActorDist.Cluster.Membership;
using ActorDist.Node.Configuration;

namespace ActorDist.Node.Provisioning;

/// <summary>The nodes of a cluster that is about to be.</summary>
/// <param name="Nodes">Each with the name or address that the others reach it at, as <see cref="HostAddress"/> writes it.</param>
/// <param name="Seeds">Whom nodes join through.</param>
/// <param name="Data">Where a node keeps its data; a relative path is beside its settings.</param>
internal sealed record ClusterPlan(IReadOnlyList<PlannedNode> Nodes, IReadOnlyList<string> Seeds, string Data)
{
    /// <summary>The port between nodes.</summary>
    public const int Port = 4053;

    /// <summary>The listen address. If null, it is the wildcard of each host's IP family.</summary>
    public string? Bind { get; init; }

    /// <summary>Reads what the command line or a person says.</summary>
    /// <param name="nodes">Each as NAME=HOST, or a host alone: those are called n1, n2 ...</param>
    /// <param name="known">Nodes that were planned before, whose hosts are seeds too.</param>
    /// <param name="data">Where a node keeps its data.</param>
    /// <exception cref="SettingException">Names the node and what is wrong with it.</exception>
    public static ClusterPlan Parse(IReadOnlyList<string> nodes, IReadOnlyList<PlannedNode> known, string data)
    {
        var planned = nodes.Select((text, index) => ParseNode(text, known.Count + index + 1)).ToList();
        PlannedNode[] all = [.. known, .. planned];
        if (all.GroupBy(node => node.Name, StringComparer.Ordinal).FirstOrDefault(same => same.Count() > 1) is { } twice)
        {
            throw new SettingException($"--node: there are two nodes called {twice.Key}.");
        }

        if (all.GroupBy(node => node.Host, StringComparer.Ordinal).FirstOrDefault(same => same.Count() > 1) is { } shared)
        {
            throw new SettingException(
                $"--node: {string.Join(" and ", shared.Select(node => node.Name))} are both at {shared.Key}. Each needs its own machine. "
                + "To try several on one machine, run 'lab cluster up 3' (scripts/cluster.sh up 3 in a checkout).");
        }

        // Three are enough to find a cluster by, whichever of them is down.
        return new ClusterPlan(planned, [.. all.Take(3).Select(node => $"{node.Host}:{Port.ToString(CultureInfo.InvariantCulture)}")], data);
    }

    private static PlannedNode ParseNode(string text, int number)
    {
        var split = text.IndexOf('=', StringComparison.Ordinal);
        var (name, host) = split < 0 ? ($"n{number}", text) : (text[..split].Trim(), text[(split + 1)..]);
        if (!NodeSettings.IsName(name))
        {
            throw new SettingException($"--node {text}: a name has 1 to 32 lower-case letters, digits or '-', starting with a letter.");
        }

        if (name is ClusterFolder.AuthorityName)
        {
            throw new SettingException($"--node {text}: this name is reserved for the CA's folder. Choose another.");
        }

        return HostAddress.ParseHost(host) is { IsWildcard: false } known
            ? new PlannedNode(name, known.CanonicalHost)
            : throw new SettingException($"--node {text}: write NAME=HOST without a port, such as n1=node1.example.");
    }
}

/// <summary>A node that is about to be.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Host">What the others reach it at.</param>
internal sealed record PlannedNode(string Name, string Host);
