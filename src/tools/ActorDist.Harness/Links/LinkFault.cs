namespace ActorDist.Harness.Links;

/// <summary>A fault that drops or delays traffic between nodes.</summary>
internal abstract record LinkFault
{
    private LinkFault()
    {
    }

    /// <summary>The directed links that the fault affects.</summary>
    /// <param name="nodes">The names of all nodes.</param>
    public abstract IEnumerable<(string From, string To)> On(IReadOnlyList<string> nodes);

    /// <summary>The rule for one affected link, in the format of POST /v1/faults/node.</summary>
    internal virtual object Rule(string from, string to) => new { From = from, To = to, Cut = true };

    /// <summary>Drops all traffic between two groups of nodes.</summary>
    public sealed record Partition(IReadOnlyList<string> A, IReadOnlyList<string> B) : LinkFault
    {
        /// <inheritdoc/>
        public override IEnumerable<(string From, string To)> On(IReadOnlyList<string> nodes) => Both(A, B);
    }

    /// <summary>Drops traffic in one direction between two nodes.</summary>
    public sealed record OneWay(string From, string To) : LinkFault
    {
        /// <inheritdoc/>
        public override IEnumerable<(string From, string To)> On(IReadOnlyList<string> nodes) => [(From, To)];
    }

    /// <summary>Every link is slow, both ways.</summary>
    /// <param name="Delay">How much later a frame arrives, such as 50ms; null for none.</param>
    /// <param name="Rate">Bytes a second, such as 128KiB; null for no limit.</param>
    /// <param name="Loss">The share of frames that TCP must send again, such as 20%; null for none.</param>
    public sealed record Slow(string? Delay = null, string? Rate = null, string? Loss = null) : LinkFault
    {
        /// <summary>If set, only the links of that fault are slow.</summary>
        public LinkFault? Only { get; init; }

        /// <inheritdoc/>
        public override IEnumerable<(string From, string To)> On(IReadOnlyList<string> nodes) => Only?.On(nodes) ??
            nodes.SelectMany(from => nodes.Where(to => !string.Equals(from, to, StringComparison.Ordinal)).Select(to => (from, to)));

        /// <inheritdoc/>
        internal override object Rule(string from, string to) => new { From = from, To = to, Delay, Rate, Loss };
    }

    private static IEnumerable<(string From, string To)> Both(IReadOnlyList<string> a, IReadOnlyList<string> b) =>
        a.SelectMany(left => b.SelectMany(right => ((string, string)[])[(left, right), (right, left)]));
}
