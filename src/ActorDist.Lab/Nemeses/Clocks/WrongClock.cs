using ActorDist.Testbed.Links;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Nemeses.Clocks;

/// <summary>The clock that only hybrid clocks and last-write-wins read is wrong at a node, by the node's own switch.</summary>
/// <param name="name">The node.</param>
/// <param name="skew">How wrong, such as -5s.</param>
internal class WrongClock(string name, string skew) : Fault(ClockOf(name), $"the clock of {name} is skewed by {skew}")
{
    private const string Right = "0s";

    /// <summary>What such a fault is on.</summary>
    public static string ClockOf(string name) => $"clock of {name}";

    /// <inheritdoc/>
    public override async Task<string?> BeginAsync(FaultyCluster cluster, CancellationToken cancellation) =>
        Says((await new NodeSwitch(cluster.Node(name)).SkewAsync(skew, cancellation)).ClockSkew);

    /// <inheritdoc/>
    public override async Task<string?> EndAsync(FaultyCluster cluster, CancellationToken cancellation)
    {
        // Where it has ended, its next start has a right clock.
        if (cluster.Node(name) is { State: not NodeState.Ended } node)
            await new NodeSwitch(node).SkewAsync(Right, cancellation);
        return null;
    }

    /// <summary>What the node's answer shows.</summary>
    protected string Says(string told) => $"{name} reports a clock skew of {told}";
}
