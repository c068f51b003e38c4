using ActorDist.Faults;

namespace ActorDist.Cluster.Faults.Links;

/// <summary>A named pattern of network faults, such as a partition, that expands to rules for individual links.</summary>
public abstract record FaultShape
{
    private FaultShape()
    {
    }

    /// <summary>The name used in pbm and the HTTP API.</summary>
    public abstract string Name { get; }

    /// <summary>Returns one rule per affected link.</summary>
    /// <param name="nodes">The cluster's nodes, sorted by name.</param>
    /// <exception cref="FaultRefusedException">The fault is not valid for these nodes.</exception>
    public IReadOnlyList<LinkFault> On(IReadOnlyList<string> nodes)
    {
        var faults = Make(nodes).ToList();
        var stranger = faults.SelectMany(fault => (string[])[fault.Link.From, fault.Link.To]).FirstOrDefault(
            name => !nodes.Contains(name, StringComparer.Ordinal));
        if (stranger is not null)
            throw Unknown(stranger, nodes);
        return faults.Count > 0 ? faults : throw new FaultRefusedException($"{Name} affects no link between {string.Join(", ", nodes)}");
    }

    /// <summary>Parses comma-separated node names.</summary>
    /// <exception cref="FaultRefusedException">A name is empty or repeated.</exception>
    public static IReadOnlyList<string> Group(string name, string text) => Group(name, text.Split(','));

    /// <summary>Validates a list of node names.</summary>
    /// <exception cref="FaultRefusedException">The list is empty, or a name is empty or repeated.</exception>
    public static IReadOnlyList<string> Group(string name, IReadOnlyList<string> names)
    {
        string[] group = [.. names.Select(node => node?.Trim() ?? "")];
        if (group.Length == 0 || group.Contains("", StringComparer.Ordinal))
            throw new FaultRefusedException($"{name} must be a list of node names such as n1,n2");
        var twice = group.GroupBy(node => node, StringComparer.Ordinal).FirstOrDefault(same => same.Count() > 1);
        return twice is null ? group : throw new FaultRefusedException($"{name} lists {twice.Key} twice");
    }

    private protected abstract IEnumerable<LinkFault> Make(IReadOnlyList<string> nodes);

    private static IEnumerable<LinkFault> Between(IEnumerable<string> ones, IReadOnlyCollection<string> others, LinkRule rule) =>
        from one in ones
        from other in others
        from link in (Link[])[new Link(one, other), new Link(other, one)]
        select new LinkFault(link, rule);

    private static FaultRefusedException Unknown(string name, IReadOnlyList<string> nodes) =>
        new($"there is no node '{name}'. Known nodes: {string.Join(", ", nodes)}");

    private static void Disjoint(IReadOnlyList<string> a, IReadOnlyList<string> b, string hint)
    {
        if (a.Intersect(b, StringComparer.Ordinal).FirstOrDefault() is { } both)
            throw new FaultRefusedException($"{both} is in both groups; {hint}");
    }

    /// <summary>Blocks all traffic between two groups. Nodes in neither group are unaffected.</summary>
    /// <param name="A">One side.</param>
    /// <param name="B">The other side.</param>
    public sealed record Partition(IReadOnlyList<string> A, IReadOnlyList<string> B) : FaultShape
    {
        /// <inheritdoc/>
        public override string Name => "partition";

        private protected override IEnumerable<LinkFault> Make(IReadOnlyList<string> nodes)
        {
            Disjoint(A, B, "use 'fault bridge' to connect a node to both sides");
            return Between(A, B, LinkRule.Cut);
        }
    }

    /// <summary>Blocks all traffic to and from each of the given nodes.</summary>
    public sealed record Isolate(IReadOnlyList<string> Nodes) : FaultShape
    {
        /// <inheritdoc/>
        public override string Name => "isolate";

        private protected override IEnumerable<LinkFault> Make(IReadOnlyList<string> nodes)
        {
            foreach (var node in Nodes)
            {
                if (!nodes.Contains(node, StringComparer.Ordinal))
                    throw Unknown(node, nodes);
            }

            return from one in nodes
                   from other in nodes
                   where !string.Equals(one, other, StringComparison.Ordinal)
                       && (Nodes.Contains(one, StringComparer.Ordinal) || Nodes.Contains(other, StringComparer.Ordinal))
                   select new LinkFault(new Link(one, other), LinkRule.Cut);
        }
    }

    /// <summary>Partitions two groups but leaves one node connected to both, so each side counts it towards its majority.</summary>
    /// <param name="Over">The bridge node.</param>
    /// <param name="A">One side, or null for the first half of the other nodes by name.</param>
    /// <param name="B">The other side, or null for the second half.</param>
    public sealed record Bridge(string Over, IReadOnlyList<string>? A, IReadOnlyList<string>? B) : FaultShape
    {
        /// <inheritdoc/>
        public override string Name => "bridge";

        private protected override IEnumerable<LinkFault> Make(IReadOnlyList<string> nodes)
        {
            if (!nodes.Contains(Over, StringComparer.Ordinal))
                throw Unknown(Over, nodes);
            if (A is null != B is null)
                throw new FaultRefusedException(
                    "a bridge requires both groups or neither. Without groups, the other nodes are split in half");
            string[] others = [.. nodes.Where(node => !string.Equals(node, Over, StringComparison.Ordinal))];
            if (others.Length < 2)
                throw new FaultRefusedException($"a bridge requires at least two nodes other than {Over}");
            var a = A ?? others[..(others.Length / 2)];
            var b = B ?? others[(others.Length / 2)..];
            Disjoint(a, b, "only the bridge node may reach both");
            Disjoint([Over], [.. a, .. b], "it is the bridge, so leave it out of the groups");
            return Between(a, b, LinkRule.Cut);
        }
    }

    /// <summary>
    /// Jepsen's majorities ring. Each node reaches only its nearest neighbours on a ring, so every node sees a different majority.
    /// </summary>
    public sealed record MajoritiesRing : FaultShape
    {
        private const int LeastNodes = 4;

        /// <inheritdoc/>
        public override string Name => "majorities-ring";

        private protected override IEnumerable<LinkFault> Make(IReadOnlyList<string> nodes)
        {
            if (nodes.Count < LeastNodes)
            {
                throw new FaultRefusedException(
                    $"a majorities ring requires at least {LeastNodes} nodes, but the cluster has {nodes.Count}");
            }

            // The number of neighbours per side that gives a node a majority, counting itself.
            var reach = ((nodes.Count / 2) + 1) / 2;
            return from one in Enumerable.Range(0, nodes.Count)
                   from other in Enumerable.Range(0, nodes.Count)
                   let apart = Math.Abs(one - other)
                   where Math.Min(apart, nodes.Count - apart) > reach
                   select new LinkFault(new Link(nodes[one], nodes[other]), LinkRule.Cut);
        }
    }

    /// <summary>Blocks the traffic between two nodes.</summary>
    /// <param name="From">The sender.</param>
    /// <param name="To">The receiver.</param>
    /// <param name="OneWay">Whether to leave the reverse direction unchanged.</param>
    public sealed record Cut(string From, string To, bool OneWay) : FaultShape
    {
        /// <inheritdoc/>
        public override string Name => "cut";

        private protected override IEnumerable<LinkFault> Make(IReadOnlyList<string> nodes) => One(From, To, OneWay, LinkRule.Cut);
    }

    /// <summary>Slows links down. If neither end is given, all links are affected.</summary>
    /// <param name="Rule">The delay, jitter, rate and loss.</param>
    /// <param name="From">The sender, or null for every node.</param>
    /// <param name="To">The receiver, or null for every node.</param>
    /// <param name="OneWay">Whether to leave the reverse direction unchanged.</param>
    public sealed record Slow(LinkRule Rule, string? From, string? To, bool OneWay) : FaultShape
    {
        /// <inheritdoc/>
        public override string Name => "slow";

        private protected override IEnumerable<LinkFault> Make(IReadOnlyList<string> nodes) => (From, To) switch
        {
            ({ } from, { } to) => One(from, to, OneWay, Rule),
            ({ } from, null) => nodes.Where(node => !string.Equals(node, from, StringComparison.Ordinal))
                .SelectMany(to => One(from, to, OneWay, Rule)),
            (null, { } to) => nodes.Where(node => !string.Equals(node, to, StringComparison.Ordinal))
                .SelectMany(from => One(from, to, OneWay, Rule)),
            _ when OneWay => throw new FaultRefusedException("a one-way fault requires 'from', 'to' or both"),
            _ => from one in nodes
                 from other in nodes
                 where !string.Equals(one, other, StringComparison.Ordinal)
                 select new LinkFault(new Link(one, other), Rule),
        };
    }

    /// <summary>Heals the link between two nodes and keeps all other faults.</summary>
    /// <param name="From">The sender.</param>
    /// <param name="To">The receiver.</param>
    /// <param name="OneWay">Whether to leave the reverse direction unchanged.</param>
    public sealed record Mend(string From, string To, bool OneWay) : FaultShape
    {
        /// <inheritdoc/>
        public override string Name => "mend";

        private protected override IEnumerable<LinkFault> Make(IReadOnlyList<string> nodes) => One(From, To, OneWay, LinkRule.Pass);
    }

    private static LinkFault[] One(string from, string to, bool oneWay, LinkRule rule)
    {
        if (string.Equals(from, to, StringComparison.Ordinal))
            throw new FaultRefusedException($"'from' and 'to' must be different nodes, but both are {from}");
        var link = new Link(from, to);
        return oneWay ? [new LinkFault(link, rule)] : [new LinkFault(link, rule), new LinkFault(link.Reverse, rule)];
    }
}
