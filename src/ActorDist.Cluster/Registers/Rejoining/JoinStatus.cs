using ActorDist.Cluster.Membership.Joining;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Bootstrap;
using Akka.Event;

namespace ActorDist.Cluster.Registers.Rejoining;

/// <summary>Reports why this node has not joined, and which other clusters it has found, in the log and on the board.</summary>
internal sealed class JoinStatus(JoinBoard board, ActorDist.Core.Consensus.Returning.Rejoining rejoining, ILoggingAdapter log)
{
    private string? _loggedWait;

    /// <summary>Reports an existing cluster that this node's empty disk belongs to, or a second cluster.</summary>
    public void ReportOtherClusters(Standing self, HashSet<ReplicaId> together, long now)
    {
        board.Existing = rejoining.FindExisting(self, now)?.Self.Name;

        // Never clear a reported conflict before a restart, because the other cluster may be unreachable but still running.
        if (board.Conflict is not null || rejoining.FindConflict(self, now, together) is not { } other)
            return;
        board.Conflict = $"Two clusters are running: this node is in a new one ({self.Configuration}), and {other.Self.Name} is in another "
            + $"({other.Configuration}). This node rejects writes. If the new cluster is a mistake, save its data and stop all of its "
            + "nodes. Then start them with empty data directories and actordist.node.join-only = on. Otherwise stop the other cluster "
            + "for good, and restart this node.";
        log.Error("{Conflict}", board.Conflict);
    }

    /// <summary>Reports what the node waits for. The log gets only changes.</summary>
    public void ReportWait(string awaited)
    {
        board.Waits = awaited;
        if (string.Equals(awaited, _loggedWait, StringComparison.Ordinal))
            return;
        _loggedWait = awaited;
        log.Info("The node's disk belongs to an existing cluster, so it will not bootstrap a new one. Waiting for {What}", awaited);
    }
}
