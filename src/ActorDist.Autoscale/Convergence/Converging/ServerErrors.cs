using ActorDist.Autoscale.Cloud;

namespace ActorDist.Autoscale.Convergence.Converging;

/// <summary>The errors that a group reports about single servers.</summary>
internal static class ServerErrors
{
    /// <summary>Describes servers that belong to another cluster. The text fits into one stored error.</summary>
    public static string OfOtherOwner(string cluster) =>
        $"Stopped, because cluster {cluster} owns the servers. If it has replaced this cluster, shut this one down. "
        + "To take the servers back, stop that cluster and run 'backup finish' here.";

    /// <summary>Describes the servers that are still listed after this many deletions.</summary>
    public static IEnumerable<string> OfUndeletable(IEnumerable<string> ids, int deletions) =>
        ids.Select(id => $"Server {id} is still listed after {deletions} acknowledged deletions. Check it in the cloud.");

    /// <summary>Describes the listed servers that have just failed, or whose state is unknown.</summary>
    /// <param name="listed">The servers in the cloud's listing.</param>
    /// <param name="recorded">The servers in the group's register.</param>
    public static IEnumerable<string> OfListing(IReadOnlyList<CloudServer> listed, IReadOnlyList<CloudServer> recorded)
    {
        var failed = listed.Where(server => HasJustFailed(server, recorded)).Select(server => $"{server.Id} failed: {server.Fault}");
        var unknown = listed.Where(server => server.IsUnreachable)
            .Select(server => $"The state of server {server.Id} is unknown, so it is not replaced: {server.Fault}");
        return failed.Concat(unknown);
    }

    /// <summary>Whether the group still counts a failed server as active. Reporting that once puts the reason into its history.</summary>
    private static bool HasJustFailed(CloudServer server, IReadOnlyList<CloudServer> recorded)
    {
        if (server is not { Status: ServerStatus.Error, Fault.Length: > 0, IsUnreachable: false })
            return false;

        var before = recorded.FirstOrDefault(each => string.Equals(each.Id, server.Id, StringComparison.Ordinal));
        return before?.Status is ServerStatus.Active;
    }
}
