namespace ActorDist.Core.Membership;

/// <summary>
/// A node whose join can never complete restarts, and joins as a new process. Akka would neither admit nor stop it. Each method returns the
/// reason for a restart, or null.
/// </summary>
internal sealed class FailedJoinRule
{
    /// <summary>Gossip normally arrives long before this many checks.</summary>
    public const int MaxIgnoredChecks = 15;

    private const int IgnoredChecksBeforeShutdown = 2;

    private bool _knowsMembers;
    private int _ignoredChecks;

    /// <summary>The node has learned of a member.</summary>
    /// <param name="isOwnPreviousProcess">
    /// Two members can admit two processes of one node before they gossip. Akka downs by address, so it cannot remove only the dead one.
    /// </param>
    public string? SawMember(bool isOwnPreviousProcess)
    {
        _knowsMembers = true;
        return isOwnPreviousProcess ? "its previous process was admitted too" : null;
    }

    /// <summary>A peer rejects this process. If the node knows no member yet, its Welcome message was lost or late.</summary>
    public string? QuarantinedBy(string peer) => _knowsMembers ? null : $"{peer} removed it before its join completed";

    /// <summary>
    /// This node rejects a peer that is running. Akka does that if it accepts a very late connection from the peer's previous process, and
    /// takes it for the newer one. Among members, the split-brain resolver ends that. A node that has not joined would wait for ever.
    /// </summary>
    public string? Rejected(string peer) => _knowsMembers ? null : $"it has quarantined {peer}, which is still running";

    /// <summary>A periodic check of a node that is not Up.</summary>
    /// <param name="isIgnored">
    /// Members answer its heartbeats but not its gossip, because the member that welcomed it had been removed or died at once.
    /// </param>
    /// <param name="isOnLosingSide">That member may have downed the others in this node's gossip, which would shut the node down.</param>
    public string? Check(bool isIgnored, bool isOnLosingSide)
    {
        _ignoredChecks = isIgnored ? _ignoredChecks + 1 : 0;
        var isAboutToShutDown = isOnLosingSide && _ignoredChecks > IgnoredChecksBeforeShutdown;
        if (isAboutToShutDown || _ignoredChecks >= MaxIgnoredChecks)
            return "the members that it reaches never learned of its join";

        return null;
    }
}
