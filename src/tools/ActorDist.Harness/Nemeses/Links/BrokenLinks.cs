using ActorDist.Harness.Links;

namespace ActorDist.Harness.Nemeses.Links;

/// <summary>A set of link faults that drop or delay messages, treated as one fault.</summary>
internal sealed class BrokenLinks(IReadOnlyList<LinkFault> faults, string what) : Fault(AllLinks, what)
{
    /// <summary>The target name shared by all link faults.</summary>
    public const string AllLinks = "links";

    /// <summary>The individual link faults.</summary>
    public IReadOnlyList<LinkFault> Faults => faults;

    /// <inheritdoc/>
    public override async Task<string?> BeginAsync(FaultyCluster cluster, CancellationToken cancellation)
    {
        foreach (var fault in faults)
            await cluster.Links.BreakAsync(fault, cancellation);
        return null;
    }

    /// <inheritdoc/>
    public override async Task<string?> KeepUpAsync(FaultyCluster cluster, CancellationToken cancellation)
    {
        await cluster.Links.LookAsync(cancellation);
        return null;
    }

    /// <summary>Heals all links, including those broken by other faults.</summary>
    public override Task<string?> EndAsync(FaultyCluster cluster, CancellationToken cancellation) => cluster.Links.HealAsync(cancellation);
}
