using ActorDist.Cluster.Commands;
using Akka.Actor;

namespace ActorDist.Management.Membership;

/// <summary>What the lab knows about an application's cluster, if <c>lab cluster up --app</c> started this process.</summary>
/// <param name="Find">The launcher's name and the pbm port of the node at an address. Null for a node that it did not start.</param>
internal sealed record LaunchedNode(Func<Address, (string Name, int PbmPort)?> Find)
{
    /// <summary>Set before the application's own code runs. Null in any other process.</summary>
    public static LaunchedNode? Current { get; set; }

    /// <summary>The lab's additions to pbm.</summary>
    public IReadOnlyList<CommandPaletteHandler> Palettes { get; init; } = [];
}
