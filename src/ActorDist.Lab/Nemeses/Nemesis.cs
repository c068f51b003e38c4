using ActorDist.Lab.Nemeses.Links;

namespace ActorDist.Lab.Nemeses;

/// <summary>One way to break a cluster.</summary>
/// <param name="Name">Its name, of letters and hyphens.</param>
/// <param name="Does">What it does, as a sentence.</param>
/// <param name="Away">Who is away while its fault lasts.</param>
/// <param name="Draw">Draws a fault of real processes. Null if only the simulator can inject it.</param>
internal sealed record Nemesis(string Name, string Does, Away Away, Func<IReadOnlyList<string>, Random, Fault>? Draw = null)
{
    /// <summary>Another released name.</summary>
    public string? Alias { get; init; }

    /// <summary>The links that it cuts, given the chosen nodes and the others. Both back ends use it.</summary>
    public Func<IReadOnlyList<string>, IReadOnlyList<string>, BrokenLinks>? Shape { get; init; }

    /// <summary>The range of seconds from which a simulated fault draws its amount. Null if it has none.</summary>
    public (double Least, double Most)? Amounts { get; init; }

    /// <summary>Whether the amount is a clock error, which can be negative.</summary>
    public bool ShiftsClock { get; init; }

    /// <summary>Whether a disk is lost by it: what was on two disks may be gone with both at once, and not with one after another.</summary>
    public bool LosesDisk { get; init; }

    /// <summary>Whether it breaks links: all of them are made whole at once, so that no two such faults overlap.</summary>
    public bool IsOfLinks { get; init; }

    /// <summary>Whether a machine comes or goes by it, of which a fault of links, drawn before, knows nothing.</summary>
    public bool ChangesMachines { get; init; }

    /// <summary>Why it cannot be made on a machine, in a world; null where it can.</summary>
    public Func<Machine, string, string?> Lacks { get; init; } = (_, _) => null;

    /// <summary>Whether it is a fault of links that would leave all links of these nodes alone.</summary>
    public bool AffectsNoLink(IReadOnlyList<string> chosen, IReadOnlyList<string> others) =>
        IsOfLinks && (Shape is null ? others.Count == 0 : !Shape(chosen, others).Faults.Any(each => each.On([.. chosen, .. others]).Any()));

    /// <summary>How many of so many nodes are away while its fault lasts.</summary>
    public int AwayOf(int nodes) => Away switch
    {
        Away.Nobody => 0,
        Away.Node => 1,
        Away.Minority => (nodes - 1) / 2,
        _ => nodes,
    };

    /// <summary>Whether its fault may last together with another's: a majority hears each other still.</summary>
    public bool MayOverlap(Nemesis other, int nodes) =>
        AwayOf(nodes) + other.AwayOf(nodes) <= (nodes - 1) / 2
        && !((IsOfLinks || ChangesMachines) && (other.IsOfLinks || other.ChangesMachines)) && !(LosesDisk && other.LosesDisk);
}

/// <summary>Which nodes do not take part while a fault lasts.</summary>
internal enum Away
{
    /// <summary>All do.</summary>
    Nobody,

    /// <summary>One does not.</summary>
    Node,

    /// <summary>A minority does not.</summary>
    Minority,

    /// <summary>Nobody does, until all are started again.</summary>
    Everybody,

    /// <summary>
    /// There is no side that a resolver could keep: such a fault is made only where nobody is downed and nobody ends itself, or everybody would.
    /// </summary>
    NoSide,
}
