using System.Net;

namespace ActorDist.Autoscale.Cloud;

/// <summary>Completes a listing with lookups by ID. A listing can omit a live server, so absence alone proves nothing.</summary>
internal static class ServerInventory
{
    private const int LookupsAtOnce = 8;

    /// <summary>The listed servers, plus each known server whose removal the cloud does not confirm.</summary>
    public static async Task<CloudListing> ReadAsync(
        ICloud cloud, string group, IReadOnlyList<CloudServer> known, CancellationToken cancellation)
    {
        var listing = await cloud.ListAsync(group, cancellation);
        if (listing.Error is not null)
            return listing;
        var missing = known.ExceptBy(listing.Servers.Select(server => server.Id), server => server.Id, StringComparer.Ordinal)
            .ToDictionary(server => server.Id, StringComparer.Ordinal);
        var found = missing.Count == 0 ? new CloudListing([]) : await cloud.FindAsync(group, [.. missing.Keys], cancellation);
        if (found.Error is not null)
            return found;
        var unlisted = found.Servers.Select(server => server.Status is ServerStatus.Unknown
            ? missing[server.Id] with { IsUnreachable = true, Fault = server.Fault }
            : server);

        // Overlapping pages can repeat a server, which would then look like a surplus.
        return listing with
        {
            Servers = [.. listing.Servers.UnionBy(unlisted, server => server.Id, StringComparer.Ordinal)],
            OtherOwner = listing.OtherOwner ?? found.OtherOwner,
        };
    }

    /// <summary>Looks servers up a few at a time, and stops at the first error.</summary>
    public static async Task<CloudListing> FindEachAsync(IReadOnlyList<string> servers, Func<string, Task<CloudListing>> find)
    {
        var found = new List<CloudServer>();
        string? otherOwner = null;
        foreach (var batch in servers.Chunk(LookupsAtOnce))
        {
            foreach (var answer in await Task.WhenAll(batch.Select(find)))
            {
                if (answer.Error is not null)
                    return answer;
                found.AddRange(answer.Servers);
                otherOwner ??= answer.OtherOwner;
            }
        }

        return new CloudListing(found) { OtherOwner = otherOwner };
    }

    /// <summary>A failed HTTP lookup. Throttling concerns the whole cloud. Any other status concerns only this server.</summary>
    public static CloudListing Failed(string server, HttpResponseMessage reply, string error) =>
        reply.StatusCode is HttpStatusCode.TooManyRequests || reply.Headers.RetryAfter is not null
            ? new CloudListing([], error) { RetryAfter = RetryAfter.Of(reply) }
            : Unknown(server, error);

    public static CloudListing Unknown(string server, string reason) =>
        new([new CloudServer(server, ServerStatus.Unknown, "", 0, 0) { Fault = reason }]);
}
