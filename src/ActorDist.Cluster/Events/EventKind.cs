using System.Text.Json;

namespace ActorDist.Cluster.Events;

/// <summary>
/// The kinds of events in a <see cref="NodeEventLog"/>. Clients see the names in kebab case, such as <c>member-up</c>. Add new kinds at the
/// end, because the numeric values are sent between nodes.
/// </summary>
public enum EventKind
{
    /// <summary>A member is Joining in this node's view. Subject: the member's name.</summary>
    MemberJoining = 1,

    /// <summary>A member is Up. Subject: its name.</summary>
    MemberUp,

    /// <summary>A member begins to leave. Subject: its name.</summary>
    MemberLeaving,

    /// <summary>A member has handed over and is about to be removed. Subject: its name.</summary>
    MemberExiting,

    /// <summary>A member was declared dead. Subject: its name.</summary>
    MemberDown,

    /// <summary>A member was removed. Subject: its name.</summary>
    MemberRemoved,

    /// <summary>The Akka cluster leader changed. Subject: the new leader's name.</summary>
    LeaderChanged,

    /// <summary>A member became unreachable from at least one node. Subject: its name.</summary>
    MemberUnreachable,

    /// <summary>A member is reachable from all nodes again. Subject: its name.</summary>
    MemberReachable,

    /// <summary>A member's phi on this node rose above a threshold. Subject: its name; detail: phi and the threshold.</summary>
    PhiRose,

    /// <summary>A member's phi on this node fell below a threshold. Subject: its name; detail: phi and the threshold.</summary>
    PhiFell,

    /// <summary>A shard was allocated to a node. Subject: type/shard; to: the node.</summary>
    ShardAllocated,

    /// <summary>A shard moved from a living node by rebalancing. Subject: type/shard; from, to: the nodes.</summary>
    ShardHandedOff,

    /// <summary>A shard was reallocated after its node was lost. Subject: type/shard; from, to: the nodes.</summary>
    ShardRecovered,

    /// <summary>An entity started on this node. Subject: its ID.</summary>
    EntityStarted,

    /// <summary>This node received a request (sampled). Subject: its ID; detail: the requested change.</summary>
    RequestAccepted,

    /// <summary>The owner of a request made its effect durable. Subject: its ID.</summary>
    RequestExecuted,

    /// <summary>The owner of a request returned its stored reply. Subject: the request ID.</summary>
    RequestReplayed,

    /// <summary>The node that received a request replied to it. Subject: its ID; from: the node that ran it; detail: the outcome.</summary>
    RequestAnswered,

    /// <summary>A register's next value was chosen for an operation of this node (sampled). Subject: its key; detail: the version.</summary>
    RegisterChosen,

    /// <summary>The replica set changed. Subject: the epoch; detail: the replicas' names.</summary>
    ReplicasChanged,

    /// <summary>Events exceeded the per-second sampling limit. Subject: the number of event chains dropped.</summary>
    EventsSuppressed,

    /// <summary>This node is checking whether a member has crashed. Subject: its name; detail: the first symptom.</summary>
    CrashSuspected,

    /// <summary>
    /// A member's port refused a connection. Subject: its name; from: the observer; detail: all observers that were refused.
    /// </summary>
    CrashRefused,

    /// <summary>
    /// An observer found a suspected member alive or its port open. Subject: its name; from: the observer; detail: all vetoes and refusals.
    /// </summary>
    CrashVetoed,

    /// <summary>
    /// A member was downed on evidence of a crash. Subject: its name; from: the deciding node; detail: the observers that were refused.
    /// </summary>
    CrashDecided,

    /// <summary>This node stored a hint for an unreachable replica (sampled). Subject: the object; to: the replica.</summary>
    HintStored,

    /// <summary>A replica durably stored a hint from this node (sampled). Subject: the object; to: the replica.</summary>
    HintDelivered,

    /// <summary>Read repair updated a stale replica (sampled). Subject: the object; to: the replica.</summary>
    RepairRead,

    /// <summary>Anti-entropy updated an object on this node (sampled). Subject: the object; from: the replica.</summary>
    RepairExchanged,

    /// <summary>A recipe such as a lock issued a grant (sampled). Subject: kind/name; detail: the fencing token and the session.</summary>
    RecipeGranted,

    /// <summary>
    /// A grant was released, or revoked because its session ended (sampled). Subject: kind/name; detail: the former holder.
    /// </summary>
    RecipeReleased,

    /// <summary>A network or clock fault was injected on this node. Subject: its name; detail: the active rules, or the skew.</summary>
    FaultMade,

    /// <summary>A network or clock fault on this node was removed. Subject: its name; detail: the kind of fault.</summary>
    FaultHealed,

    /// <summary>This node updated a CRDT (sampled). Subject: type/name; detail: the operation and the consistency level.</summary>
    CrdtChanged,

    /// <summary>This node merged remote updates into a CRDT (sampled). Subject: type/name; from: the writers.</summary>
    CrdtMerged,

    /// <summary>
    /// A fault command took effect. Each node that took part records the same text. Subject: partition, cut, slow, mend, heal, clock, kill,
    /// pause or resume; to: the node, for the last four; detail: the links, the skew or the length of the pause.
    /// </summary>
    InjectedFault,
}

/// <summary>The names of the kinds.</summary>
public static class EventKinds
{
    private static readonly Dictionary<EventKind, string> NameByKind = Enum.GetValues<EventKind>()
        .ToDictionary(kind => kind, kind => JsonNamingPolicy.KebabCaseLower.ConvertName(kind.ToString()));

    private static readonly Dictionary<string, EventKind> KindByName = NameByKind.ToDictionary(pair => pair.Value, pair => pair.Key, StringComparer.Ordinal);

    /// <summary>Every name, in the order of the kinds.</summary>
    public static IReadOnlyCollection<string> Names => NameByKind.Values;

    /// <summary>The kind's name, such as <c>member-up</c>.</summary>
    public static string Name(this EventKind kind) => NameByKind[kind];

    /// <summary>Whether this version knows a kind received from another node.</summary>
    public static bool IsKnown(EventKind kind) => NameByKind.ContainsKey(kind);

    /// <summary>Parses comma-separated kind names or prefixes such as <c>member</c>. An empty string selects all kinds.</summary>
    /// <exception cref="FormatException">A name matches no kind.</exception>
    public static IReadOnlySet<EventKind> Parse(string names)
    {
        if (names.Length == 0)
            return NameByKind.Keys.ToHashSet();
        var kinds = new HashSet<EventKind>();
        foreach (var name in names.Split(',', StringSplitOptions.TrimEntries))
        {
            var found = KindByName.Where(pair => Matches(pair.Key, name)).Select(pair => pair.Value).ToArray();
            if (found.Length == 0)
                throw new FormatException($"unknown event kind '{name}'; kinds: {string.Join(", ", Names)}");
            kinds.UnionWith(found);
        }

        return kinds;
    }

    private static bool Matches(string kind, string name) =>
        kind.StartsWith(name, StringComparison.Ordinal) && (kind.Length == name.Length || kind[name.Length] == '-');
}
