namespace ActorDist.Lab.Stage;

/// <summary>A step of the tour: one claim of the talk, and the experiment that shows it.</summary>
/// <param name="Title">What it is about.</param>
/// <param name="Claim">One sentence.</param>
/// <param name="Watch">Where to look meanwhile.</param>
/// <param name="Button">What the button says.</param>
/// <param name="Experiment">The experiment that it starts.</param>
internal sealed record TourStep(string Title, string Claim, string Watch, string Button, string Experiment)
{
    /// <summary>The talk, in its order.</summary>
    public static IReadOnlyList<TourStep> All { get; } =
    [
        new(
            "The network is not reliable",
            "A message can be delayed, lost or blocked, and the sender cannot tell which.",
            "the links: slow ones are dashed, the cut one loses everything; the table in the report has the round trips.",
            "Slow and cut the links", "fallacies"),
        new(
            "Partial failure: slow or dead?",
            "A timeout cannot tell a slow node from a dead one. A failure detector only estimates.",
            "the table in the report: a higher threshold suspects fewer living nodes, and finds a crash later.",
            "Simulate failure detectors", "phi"),
        new(
            "Queues and back-pressure",
            "A queue without a bound turns one dead server into a dead system; refusing some work saves the rest.",
            "servers fail one after another with unbounded queues, and survive with bounded ones.",
            "Simulate an overload", "cascade"),
        new(
            "CAP",
            "During a network partition, a store stays consistent or stays available. Not both.",
            "the two strips below: in the minority, registers refuse (✕) while the quorum store answers and misses writes (▲).",
            "Partition the cluster 3 / 2", "cap"),
        new(
            "A majority that fools you",
            "A node that reaches both sides gives each a majority. Counting replies is not consensus.",
            "n3 between the two sides: both sides write, the quorum store keeps both as siblings, a register takes one.",
            "Leave one bridge", "bridge"),
        new(
            "Stale reads",
            "With r=1 and w=1, a client can miss its own writes.",
            "the orange triangles while clients move between the sides.",
            "Move the clients", "session-guarantees"),
        new(
            "Reordered reads",
            "Two people see the same two writes in opposite orders, and both are right about what they saw.",
            "what the two nodes answered, in the lines beside this.",
            "Write at two nodes", "reorder"),
        new(
            "Last write wins, and others lose",
            "With last-write-wins, a wrong clock silently discards acknowledged writes.",
            "n2: its clock is behind, and its writes are gone.",
            "Write with a wrong clock", "lww-loss"),
        new(
            "Serializable is not linearizable",
            "An answer may fit some order of events, and still be old.",
            "the minority returns an outdated local value and reports its possible age.",
            "Read during a partition", "serializable-read"),
        new(
            "Clocks that count instead of ticking",
            "Wall clocks do not capture causality. Vector clocks do.",
            "the output: vector clocks order two writes only if one saw the other.",
            "Write and compare", "vector-clocks"),
        new(
            "Consensus, and why it may never end",
            "No protocol is sure to decide when any message may be late; random backoff ends the duel.",
            "two proposers that overtake each other for ever, until they wait for a random time.",
            "Simulate duelling proposers", "flp"),
        new(
            "Locks, fencing, and a set divided",
            "A paused client does not know that it has lost its lock. The resource must reject its writes.",
            "the killed node's number: it gets another owner, and a write under the old token is refused.",
            "Kill an owner", "partition-of-a-set"),
        new(
            "Data that cannot conflict",
            "If merging is independent of order, replicas converge without consensus.",
            "both sides change the cart during the partition; after the heal nothing is missing.",
            "Shop on both sides", "cart"),
        new(
            "\"Get rid of two of my servers\"",
            "Sent twice, it removes four servers, unless the request has an ID and an owner.",
            "the cloud's ledger in the output: two servers are deleted with an ID, eight without.",
            "Remove two servers", "remove-two"),
    ];
}
