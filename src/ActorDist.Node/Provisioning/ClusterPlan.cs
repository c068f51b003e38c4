using System.Globalization;
using ActorDist.Cluster.Membership;
using ActorDist.Node.Configuration;

namespace ActorDist.Node.Provisioning;

/// <summary>The nodes to generate settings for.</summary>
/// <param name="Nodes">The new nodes, with hosts in the canonical form of <see cref="HostAddress"/>.</param>
/// <param name="Seeds">The seed nodes as host:port.</param>
/// <param name="Data">The data directory. A relative path is resolved against the settings file.</param>
internal sealed record ClusterPlan(IReadOnlyList<PlannedNode> Nodes, IReadOnlyList<string> Seeds, string Data)
{
    /// <summary>The port for peer connections.</summary>
    public const int Port = 4053;

    /// <summary>The listen address. If null, it is the wildcard of each host's IP family.</summary>
    public string? Bind { get; init; }

    /// <summary>The existing nodes that leave the cluster.</summary>
    public IReadOnlyList<PlannedNode> Retired { get; init; } = [];

    /// <summary>Parses the node list.</summary>
    /// <param name="nodes">Entries as NAME=HOST. Bare hosts are named n1, n2 and so on.</param>
    /// <param name="known">The existing nodes, which come first among the seeds.</param>
    /// <param name="data">The data directory.</param>
    /// <param name="port">The port of the new nodes.</param>
    /// <exception cref="SettingException">An entry is invalid or duplicated.</exception>
    public static ClusterPlan Parse(IReadOnlyList<string> nodes, IReadOnlyList<PlannedNode> known, string data, int port)
    {
        var last = known
            .Select(node => node.Name is ['n', .. var digits] && int.TryParse(digits, CultureInfo.InvariantCulture, out var n) ? n : 0)
            .Append(known.Count).Max();
        var planned = nodes.Select((text, index) => ParseNode(text, last + index + 1) with { Port = port }).ToList();
        PlannedNode[] all = [.. known, .. planned];
        if (all.GroupBy(node => node.Name, StringComparer.Ordinal).FirstOrDefault(same => same.Count() > 1) is { } twice)
        {
            throw new SettingException($"--node: there are two nodes called {twice.Key}. To replace a node, add --retire NAME.");
        }

        if (all.GroupBy(node => node.Host, StringComparer.Ordinal).FirstOrDefault(same => same.Count() > 1) is { } shared)
        {
            throw new SettingException(
                $"--node: {string.Join(" and ", shared.Select(node => node.Name))} are both at {shared.Key}. Each needs its own machine. "
                + "To reuse the host of a lost node, add --retire NAME. "
                + "To try several on one machine, run 'lab cluster up 3' (scripts/cluster.sh up 3 in a checkout).");
        }

        // Three seeds are enough to join while any one of them is down.
        return new ClusterPlan(
            planned, [.. all.Take(3).Select(node => $"{node.Host}:{node.Port.ToString(CultureInfo.InvariantCulture)}")], data);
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

/// <summary>A node's name and the host that its peers connect to.</summary>
internal sealed record PlannedNode(string Name, string Host, int Port = ClusterPlan.Port);
