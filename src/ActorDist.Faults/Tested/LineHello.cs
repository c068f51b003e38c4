using ActorDist.Cluster.Faults.Links;
using ActorDist.Cluster.Faults.Table;
using ActorDist.Core;

namespace ActorDist.Faults.Tested;

/// <summary>The first message from an application process on the test's control connection.</summary>
internal sealed record LineHello(string Secret, string Node, int Pid);

/// <summary>A command from the test, with the node addresses and the rules for this node's links.</summary>
internal sealed record LineOrder(long Number, IReadOnlyDictionary<string, string> Names, IReadOnlyList<LineLink> Links)
{
    /// <summary>Whether the report must include the node's view of the cluster, and its problems.</summary>
    public bool AsksForMembers { get; init; }
}

/// <summary>A status message from an application process to the test.</summary>
/// <param name="Address">The actor system's address in a start-up report, otherwise null.</param>
/// <param name="Done">The number of the command being acknowledged, or null.</param>
/// <param name="Seen">The traffic counters of the node's links.</param>
internal sealed record LineReport(string? Address, long? Done, IReadOnlyList<LineSeen> Seen)
{
    /// <summary>True if the node listens, but its start-up code is still running.</summary>
    public bool IsStarting { get; init; }

    public MemberView? Members { get; init; }

    public IReadOnlyList<string>? Problems { get; init; }
}

/// <summary>A link and its rule.</summary>
internal sealed record LineLink(string From, string To, bool Cut, string? Delay, string? Jitter, string? Rate, string? Loss)
{
    public static LineLink Of(LinkFault fault)
    {
        var rule = fault.Rule;
        return new LineLink(
            fault.Link.From, fault.Link.To, rule.IsCut, Duration(rule.Delay), Duration(rule.Jitter), rule.Rate is { } rate ? LinkRule.RateText(rate) : null,
            rule.Loss > 0 ? rule.Loss.ToString(System.Globalization.CultureInfo.InvariantCulture) : null);

        static string? Duration(TimeSpan time) => time > TimeSpan.Zero ? DurationText.Format(time) : null;
    }

    public LinkFault ToFault() => new(new Link(From, To), LinkRule.Of(Cut, Delay, Jitter, Rate, Loss));
}

/// <summary>How many frames passed and were lost on a link, as its sender or its receiver saw it.</summary>
internal sealed record LineSeen(string From, string To, string By, long Passed, long Dropped, long Delayed)
{
    public static LineSeen Of(LinkObservation seen) => new(seen.From, seen.To, seen.SeenBy, seen.Passed, seen.Dropped, seen.Delayed);
}
