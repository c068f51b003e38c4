using System.Text.Json.Serialization;
using ActorDist.Course.Experiments;
using ActorDist.Course.Experiments.Consensus;
using ActorDist.Course.Experiments.Overload;
using ActorDist.Course.Tour.Steps;
using ActorDist.Harness.Runs;

namespace ActorDist.Course.Tour;

/// <summary>One claim of the talk and its demonstration, which is either <see cref="Live"/> or a <see cref="Model"/>.</summary>
/// <param name="Title">The topic.</param>
/// <param name="Claim">Must fit on one line of the slide.</param>
/// <param name="Watch">Completes the sentence "Watch ...".</param>
/// <param name="Button">The label of the button that starts the step.</param>
/// <param name="Experiment">The experiment that tests the topic in depth.</param>
internal sealed record TourStep(string Title, string Claim, string Watch, string Button, string Experiment)
{
    /// <summary>Its name in URLs.</summary>
    public string Name { get; init; } = Experiment;

    /// <summary>Tells the audience where the data comes from.</summary>
    public string Source { get; init; } = "Real cluster";

    [JsonIgnore]
    public Func<StepCluster, Task<Finding>>? Live { get; init; }

    [JsonIgnore]
    public ISimulatedExperiment? Model { get; init; }

    /// <summary>The talk, in its order.</summary>
    public static IReadOnlyList<TourStep> All { get; } =
    [
        new(
            "The network is not reliable", "A message can be delayed or lost, and the sender cannot tell which.",
            "the read time as links get slow, then drop messages.", "Slow the links", "fallacies")
        { Live = NetworkSteps.LatencyAsync },
        new(
            "Slow or dead?", "A timeout cannot tell a slow node from a dead one. A failure detector only estimates.",
            "phi rise to its threshold while a node is paused.", "Pause a node", "phi")
        { Live = NetworkSteps.PhiAsync },
        new(
            "Gossip", "No node has the master list of members. News of a join spreads from peer to peer until all agree.",
            "each node learn that another has joined.", "Remove a node", "welcome-lost")
        { Name = "gossip", Live = GossipSteps.JoinAsync },
        new(
            "Queues and back-pressure", "Unbounded queues turn one dead server into a dead system. Rejecting some work saves the rest.",
            "the queues fill, first without a bound and then with one.", "Crash a server", "cascade")
        { Source = "Queueing model", Model = new Cascade() },
        new(
            "Quorum writes", "A write goes to every replica, but waits only for the fastest w acknowledgements.",
            "acknowledgements return from near and far replicas.", "Send the write", "quorum-majority")
        { Name = "quorum-write", Live = QuorumSteps.AcknowledgementsAsync },
        new(
            "CAP", "During a network partition, a store stays consistent or stays available. Not both.",
            "the minority: registers stop answering, and the quorum store returns stale values.", "Partition the cluster", "cap")
        { Live = ConsensusSteps.CapAsync },
        new(
            "A majority that fools you", "A node that reaches both sides gives each a majority. Counting replies is not consensus.",
            "two buyers book the same seat in each store.", "Leave one bridge", "bridge")
        { Live = ConsensusSteps.BridgeAsync },
        new(
            "Stale reads", "With r=1 and w=1, a client can miss its own write.",
            "the client's reads when it moves to another node.", "Write during a partition", "session-guarantees")
        { Live = QuorumSteps.StaleReadAsync },
        new(
            "What stays available?", "Weaker guarantees survive a partition. A client that stays on one node keeps more of them.",
            "a client read its own writes on its node, and then on another.", "Partition the cluster", "session-guarantees")
        { Name = "consistency-map", Live = ConsensusSteps.StickyAsync },
        new(
            "Reordered reads", "Two observers can see the same two writes in opposite orders.",
            "which write each side sees first.", "Write on both sides", "reorder")
        { Live = QuorumSteps.ReorderAsync },
        new(
            "Last write wins", "With last-write-wins, a wrong clock silently discards acknowledged writes.",
            "the second write, which comes from a node with a slow clock.", "Write with a wrong clock", "lww-loss")
        { Live = QuorumSteps.LastWriteWinsAsync },
        new(
            "Serializable is not linearizable", "A read can fit some order of events and still be out of date.",
            "the same three operations in two orders.", "Read during a partition", "serializable-read")
        { Live = ConsensusSteps.LocalReadAsync },
        new(
            "Vector clocks", "Vector clocks detect concurrent writes, so that neither is lost.",
            "two clocks diverge, become siblings and get resolved.", "Write concurrently", "vector-clocks")
        { Live = QuorumSteps.VectorClocksAsync },
        new(
            "Consensus may never finish (FLP)", "If messages can be arbitrarily late and one node may crash, no deterministic protocol is sure to decide.",
            "two proposers overtake each other's ballots.", "Start the duel", "flp")
        { Source = "Simulation of the real protocol", Model = new DuellingProposers() },
        new(
            "Locks and fencing tokens", "A stalled client does not know that it lost its lock. The resource must reject its writes.",
            "the fencing token on each write.", "Take the lock", "partition-of-a-set")
        { Live = ConsensusSteps.FencingAsync },
        new(
            "CRDTs", "If merging is independent of order, replicas converge without consensus.",
            "the carts diverge during a partition and merge after it.", "Shop on both sides", "cart")
        { Live = CrdtSteps.CartAsync },
        new(
            "Failover and rebalancing", "When a node dies, its shards move to the survivors and no acknowledged request is lost.",
            "the shards leave a killed node and return after its restart.", "Show the shards", "rebalance-under-load")
        { Name = "rebalance", Live = ShardingSteps.RebalanceAsync },
        new(
            "\"Get rid of two of my servers\"", "A retry with the same ID removes nothing more, even after the node that ran it has died.",
            "the number of servers after each request.", "Create the servers", "remove-two")
        { Source = "Real cluster, simulated cloud", Live = cluster => new RemoveTwoStep(cluster).RunAsync() },
    ];
}
