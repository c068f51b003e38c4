using ActorDist.Testbed.Clients;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Experiments.Membership;

/// <summary>Asks a node that may be starting or ending for its members.</summary>
internal static class SeenMembers
{
    /// <summary>The members of the cluster that a node is in; none where it is in none, or does not answer.</summary>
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
