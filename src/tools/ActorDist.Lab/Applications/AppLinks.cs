using ActorDist.Cluster.Faults.Links;
using ActorDist.Faults;
using ActorDist.Faults.Links;
using ActorDist.Faults.Tested;
using ActorDist.Harness.Links;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Applications;

/// <summary>Changes the links between an application's nodes.</summary>
internal static class AppLinks
{
    /// <summary>Gives the rules to every running node, and returns them in words.</summary>
    /// <exception cref="ClusterException">The change is invalid, or a node did not apply it.</exception>
    public static async Task<string> ApplyAsync(LinkChange change, ClusterHome home, CancellationToken cancellation)
    {
        try
        {
            var faults = ShapeOf(change).On([.. home.Nodes.Select(node => node.Name)]);
            await new FaultSwitchLinks(() => home.Nodes).ApplyAsync([.. faults.Select(LineLink.Of)], cancellation);
            var command = LinkCommand.Describe(faults);
            return $"{command.Verb}: {command.Text}";
        }
        catch (FaultRefusedException e)
        {
            throw new ClusterException($"Nothing was changed: {e.Message}.", e);
        }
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
