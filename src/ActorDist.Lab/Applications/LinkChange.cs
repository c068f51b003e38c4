using ActorDist.Cluster.Faults.Links;
using ActorDist.Faults;
using ActorDist.Faults.Links;
using ActorDist.Faults.Tested;
using ActorDist.Harness.Links;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Applications;

/// <summary>A change to the links of an application's cluster, in the format of a node's <c>POST /v1/faults</c>.</summary>
/// <param name="Shape">partition, cut, slow or mend.</param>
internal sealed record LinkChange(string Shape)
{
    public IReadOnlyList<string>? A { get; init; }

    public IReadOnlyList<string>? B { get; init; }

    public string? From { get; init; }

    public string? To { get; init; }

    public bool OneWay { get; init; }

    public string? Delay { get; init; }

    /// <summary>Gives the rules to every running node, and returns them in words.</summary>
    /// <exception cref="ClusterException">The change is invalid, or a node did not apply it.</exception>
    public async Task<string> ApplyAsync(ClusterHome home, CancellationToken cancellation)
    {
        try
        {
            var faults = ToShape().On([.. home.Nodes.Select(node => node.Name)]);
            await new FaultSwitchLinks(() => home.Nodes).ApplyAsync([.. faults.Select(LineLink.Of)], cancellation);
            var command = LinkCommand.Describe(faults);
            return $"{command.Verb}: {command.Text}";
        }
        catch (FaultRefusedException e)
        {
            throw new ClusterException($"Nothing was changed: {e.Message}.", e);
        }
    }

    private FaultShape ToShape() => Shape switch
    {
        "partition" => new FaultShape.Partition(FaultShape.Group("a", A ?? []), FaultShape.Group("b", B ?? [])),
        "slow" => new FaultShape.Slow(LinkRule.Slow(Delay, jitter: null, rate: null, loss: null), From, To, OneWay),
        "cut" or "mend" when From is null || To is null => throw new FaultRefusedException($"{Shape} requires from and to"),
        "cut" => new FaultShape.Cut(From!, To!, OneWay),
        "mend" => new FaultShape.Mend(From!, To!, OneWay),
        _ => throw new FaultRefusedException($"there is no shape '{Shape}'. Use partition, cut, slow or mend"),
    };
}
