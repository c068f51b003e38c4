using ActorDist.Harness.Nemeses.Links;

namespace ActorDist.Harness.Nemeses;

/// <summary>A kind of fault.</summary>
/// <param name="Name">Its name, of letters and hyphens.</param>
/// <param name="Does">A one-sentence description.</param>
/// <param name="Away">The nodes that the fault makes unavailable.</param>
/// <param name="Draw">Creates a random instance for real processes. Null if only the simulator supports the fault.</param>
internal sealed record Nemesis(string Name, string Does, Away Away, Func<IReadOnlyList<string>, Random, Fault>? Draw = null)
{
    /// <summary>Another name, which the docs and saved plans use.</summary>
    public string? Alias { get; init; }

    /// <summary>The links that it cuts, given the chosen nodes and the others. Both back ends use it.</summary>
    public Func<IReadOnlyList<string>, IReadOnlyList<string>, BrokenLinks>? Shape { get; init; }

    /// <summary>The range of seconds from which a simulated fault draws its amount. Null if it has none.</summary>
    public (double Least, double Most)? Amounts { get; init; }

    /// <summary>Whether the amount is a clock error, which can be negative.</summary>
    public bool ShiftsClock { get; init; }

    /// <summary>
    /// Whether the fault destroys a disk. Two such faults must not overlap, because they could destroy both copies of a write.
    /// </summary>
    public bool LosesDisk { get; init; }

    /// <summary>Whether the fault breaks links. Two such faults must not overlap, because all links heal together.</summary>
    public bool IsOfLinks { get; init; }

    /// <summary>Whether the fault adds or removes a machine, which a link fault planned earlier would not cover.</summary>
    public bool ChangesMachines { get; init; }

    /// <summary>Returns why the fault is unavailable on a machine and in a world, or null if it is available.</summary>
    public Func<Machine, string, string?> Lacks { get; init; } = (_, _) => null;

    /// <summary>Whether it is a fault of links that would leave all links of these nodes alone.</summary>
    public bool AffectsNoLink(IReadOnlyList<string> chosen, IReadOnlyList<string> others) =>
        IsOfLinks && (Shape is null ? others.Count == 0 : !Shape(chosen, others).Faults.Any(each => each.On([.. chosen, .. others]).Any()));

    /// <summary>The number of nodes that the fault makes unavailable in a cluster of the given size.</summary>
    public int AwayOf(int nodes) => Away switch
    {
        Away.Nobody => 0,
        Away.Node => 1,
        Away.Minority => (nodes - 1) / 2,
        _ => nodes,
    };

    /// <summary>Whether two faults are compatible and together leave a connected majority.</summary>
    public bool MayOverlap(Nemesis other, int nodes) =>
        AwayOf(nodes) + other.AwayOf(nodes) <= (nodes - 1) / 2
        && !((IsOfLinks || ChangesMachines) && (other.IsOfLinks || other.ChangesMachines)) && !(LosesDisk && other.LosesDisk);
}

/// <summary>The nodes that a fault makes unavailable.</summary>
internal enum Away
{
    /// <summary>No node.</summary>
    Nobody,

    /// <summary>One node.</summary>
    Node,

    /// <summary>A minority.</summary>
    Minority,

    /// <summary>All nodes, until they are restarted.</summary>
    Everybody,

    /// <summary>The partition has no clean side for a resolver to keep. Downing must be disabled, or every node would shut down.</summary>
    NoSide,
}
