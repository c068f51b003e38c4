using ActorDist.Harness.Links;
using ActorDist.Harness.Processes;

namespace ActorDist.Harness.Nemeses.Clocks;

/// <summary>Skews a node's clock through its fault switch. Only hybrid clocks and last-write-wins read that clock.</summary>
/// <param name="name">The node.</param>
/// <param name="skew">The offset, such as -5s.</param>
internal class WrongClock(string name, string skew) : Fault(ClockOf(name), $"the clock of {name} is skewed by {skew}")
{
    private const string Right = "0s";

    /// <summary>The fault target name of a node's clock.</summary>
    public static string ClockOf(string name) => $"clock of {name}";

    /// <inheritdoc/>
    public override async Task<string?> BeginAsync(FaultyCluster cluster, CancellationToken cancellation) =>
        Says((await new NodeSwitch(cluster.Node(name)).SkewAsync(skew, cancellation)).ClockSkew);

    /// <inheritdoc/>
    public override async Task<string?> EndAsync(FaultyCluster cluster, CancellationToken cancellation)
    {
        // A node that has exited restarts without the skew.
        if (cluster.Node(name) is { State: not NodeState.Ended } node)
            await new NodeSwitch(node).SkewAsync(Right, cancellation);
        return null;
    }

    /// <summary>Formats the node's reported skew as evidence.</summary>
    protected string Says(string told) => $"{name} reports a clock skew of {told}";
}
