using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;

namespace ActorDist.Course.Experiments.Membership;

/// <summary>Asks a node that may be starting or ending for its members.</summary>
internal static class SeenMembers
{
    /// <summary>Returns the members that a node sees. The list is empty if it has not joined or does not answer.</summary>
    public static async Task<IReadOnlyList<MemberView>> SeenMembersAsync(this NodeProcess node, CancellationToken cancellation)
    {
        try
        {
            return (await node.Client.MembersAsync(cancellation)).Members;
        }
        catch (HttpRequestException)
        {
            return [];
        }
    }
}
