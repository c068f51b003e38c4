using ActorDist.Harness.Clients;

namespace ActorDist.Lab.LocalDashboard;

/// <summary>The cluster at one moment, as <c>history.js</c> reads it.</summary>
/// <param name="At">Unix milliseconds.</param>
/// <param name="States">The state of each node.</param>
/// <param name="Owners">The last known node of each request shard.</param>
/// <param name="Coordinators">The node of the shard coordinator, if it is known.</param>
/// <param name="Links">The injected faults, by <c>from&gt;to</c>.</param>
internal sealed record ClusterFrame(
    long At,
    IReadOnlyDictionary<string, string> States,
    IReadOnlyDictionary<string, string> Owners,
    IReadOnlyList<string> Coordinators,
    IReadOnlyDictionary<string, string> Links)
{
    /// <summary>An application's shards that their last node no longer runs, in order.</summary>
    public IReadOnlyList<string> GoneShards { get; init; } = [];

    /// <summary>An application's processes that have not ended, and whose problems are not known.</summary>
    public IReadOnlyList<string> Silent { get; init; } = [];

    /// <summary>The state of a running node. Both sides of a partition suspect each other, so the larger side decides.</summary>
    /// <param name="name">The node.</param>
    /// <param name="views">The latest view of each running node that has answered.</param>
    public static string StateOf(string name, IReadOnlyDictionary<string, MembersView> views)
    {
        if (views.GetValueOrDefault(name)?.Member(name) is not { } self)
            return "starting";
        if (!self.IsUp)
            return self.Status.ToLowerInvariant();
        var members = views.Values.Where(view => view.Members.Count > 0).ToList();
        var reaching = members.Count(view => view.Member(name) is { IsDown: false } && !view.Suspects(name));
        return reaching * 2 >= members.Count ? "up" : "unreachable";
    }

    /// <summary>Whether a majority of the replicas certainly stays connected if any one node is killed.</summary>
    public bool CanLoseANode(IReadOnlyList<string> replicas)
    {
        var survivors = replicas.Count(name => States.GetValueOrDefault(name) is "up") - 1;
        return Links.Count == 0 && survivors * 2 > replicas.Count;
    }

    public bool ShowsSameAs(ClusterFrame other) =>
        Same(States, other.States) && Same(Owners, other.Owners) && Same(Links, other.Links)
        && Coordinators.SequenceEqual(other.Coordinators, StringComparer.Ordinal)
        && GoneShards.SequenceEqual(other.GoneShards, StringComparer.Ordinal)
        && Silent.SequenceEqual(other.Silent, StringComparer.Ordinal);

    private static bool Same(IReadOnlyDictionary<string, string> a, IReadOnlyDictionary<string, string> b) =>
        a.Count == b.Count && a.All(pair => string.Equals(pair.Value, b.GetValueOrDefault(pair.Key), StringComparison.Ordinal));
}
