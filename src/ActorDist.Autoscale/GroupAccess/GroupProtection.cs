using ActorDist.Autoscale.Groups;
using ActorDist.Cluster.Registers;

namespace ActorDist.Autoscale.GroupAccess;

/// <summary>Finds out whether protection is the reason that a group is not empty. The reply to a rejected deletion does not say.</summary>
internal static class GroupProtection
{
    /// <summary>Returns null if no server is protected, or if the group cannot be read.</summary>
    public static async Task<string?> ProtectionNoteAsync(this ScalingGroups groups, string name)
    {
        try
        {
            return await groups.ReadAsync(name) is { } group ? GroupSize.ProtectionNote(group) : null;
        }
        catch (QuorumUnavailableException)
        {
            // The rejection is already decided, so it must not turn into an outage for lack of this detail.
            return null;
        }
    }
}
