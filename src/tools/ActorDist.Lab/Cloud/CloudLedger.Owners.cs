using Microsoft.AspNetCore.Http;

namespace ActorDist.Lab.Cloud;

/// <summary>The cluster that owns each group, with its fence and servers.</summary>
internal sealed partial class CloudLedger
{
    /// <summary>Runs a cluster's change, unless another cluster owns the group. A group without an owner becomes the caller's.</summary>
    public CloudReply ChangeAs(string cluster, string operation, string group, Func<CloudReply> change)
    {
        var owner = OwnerOf(group);
        if (owner.Length > 0 && !string.Equals(owner, cluster, StringComparison.Ordinal))
        {
            Record(Now(), "refused", "", group, "", epoch: 0, $"{operation}: cluster {owner} owns the group, not {cluster}");
            const int Status = StatusCodes.Status409Conflict;
            var message = $"Cluster {owner} owns group {group}. Nothing was done.";
            return new CloudReply(Status, new { error = new { type = "OtherOwnerError", code = Status, message, ownerCluster = owner } });
        }

        var reply = change();
        if (owner.Length == 0 && reply.StatusCode != StatusCodes.Status409Conflict)
            SetOwner(group, cluster);
        return reply;
    }

    /// <summary>Moves a group to a cluster. The fence starts at that cluster's epoch, even if the former owner's was higher.</summary>
    public CloudReply TakeOver(string cluster, string group, long epoch)
    {
        if (!string.Equals(OwnerOf(group), cluster, StringComparison.Ordinal))
        {
            SetOwner(group, cluster);
            SetFence(group, epoch, $"taken over by cluster {cluster}");
        }

        return new CloudReply(StatusCodes.Status200OK, new { group, ownerCluster = cluster });
    }

    /// <summary>Empty if no cluster has named itself in a change of the group.</summary>
    private string OwnerOf(string group) => Statement("SELECT cluster FROM owners WHERE grp = $a", group).ExecuteScalar() as string ?? "";

    private void SetOwner(string group, string cluster) =>
        Statement("INSERT INTO owners VALUES ($a, $b, $b) ON CONFLICT (grp) DO UPDATE SET cluster = $b", group, cluster)
            .ExecuteNonQuery();
}
