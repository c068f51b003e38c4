using ActorDist.Cluster.Faults.Links;
using ActorDist.Faults;
using ActorDist.Faults.Links;
using ActorDist.Faults.Tested;
using ActorDist.Harness.Links;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Applications;

/// <summary>Changes the links between an application's nodes, and those to its dependencies.</summary>
internal static class AppLinks
{
    /// <summary>Gives the rules to every running node, and returns them in words.</summary>
    /// <exception cref="ClusterException">The change is invalid, or a node did not apply it.</exception>
    public static async Task<string> ApplyAsync(LinkChange change, ClusterHome home, CancellationToken cancellation)
    {
        try
        {
            var faults = FaultsOf(change, home.Spec);
            await new FaultSwitchLinks(() => home.Nodes).ApplyAsync([.. faults.Select(LineLink.Of)], cancellation);
            var command = LinkCommand.Describe(faults);
            return $"{command.Verb}: {command.Text}";
        }
        catch (FaultRefusedException e)
        {
            throw new ClusterException($"Nothing was changed: {e.Message}.", e);
        }
    }

    /// <summary>A change affects a dependency only if it names it.</summary>
    /// <exception cref="FaultRefusedException">The change is invalid.</exception>
    internal static IReadOnlyList<Cluster.Faults.Links.LinkFault> FaultsOf(LinkChange change, ClusterSpec spec)
    {
        var nodes = spec.Nodes.Select(node => node.Name).ToList();
        string?[] named = [change.From, change.To, .. change.A ?? [], .. change.B ?? []];
        var ends = nodes.Concat(named.Select(name => name?.Trim())).ToHashSet(StringComparer.Ordinal);
        var faults = ShapeOf(change).On([.. nodes, .. spec.App!.Dependencies.Select(dependency => dependency.Name)])
            .Where(fault => ends.Contains(fault.Link.From) && ends.Contains(fault.Link.To))
            .Where(fault => nodes.Intersect([fault.Link.From, fault.Link.To], StringComparer.Ordinal).Any())
            .ToList();
        return faults.Count > 0 ? faults : throw new FaultRefusedException("that is no link of a node. Name a node and its other end");
    }

    private static FaultShape ShapeOf(LinkChange change) => change.Shape switch
    {
        "partition" => new FaultShape.Partition(FaultShape.Group("a", change.A ?? []), FaultShape.Group("b", change.B ?? [])),
        "slow" => new FaultShape.Slow(
            LinkRule.Slow(change.Delay, jitter: null, rate: null, loss: null), change.From, change.To, change.OneWay),
        "cut" or "mend" when change.From is null || change.To is null =>
            throw new FaultRefusedException($"{change.Shape} requires from and to"),
        "cut" => new FaultShape.Cut(change.From!, change.To!, change.OneWay),
        "mend" => new FaultShape.Mend(change.From!, change.To!, change.OneWay),
        _ => throw new FaultRefusedException($"there is no shape '{change.Shape}'. Use partition, cut, slow or mend"),
    };
}
