namespace ActorDist.Autoscale.Cloud;

/// <summary>A cloud provider that hosts the servers of scaling groups.</summary>
/// <remarks>
/// Every change carries an epoch as a fencing token (Kleppmann, "How to do distributed locking", 2016). The cloud rejects an epoch below
/// the highest that it has seen for the group, so late calls from a former owner have no effect. Cloud and network failures are returned as
/// results, not thrown.
/// </remarks>
public interface ICloud
{
    /// <summary>Sets the group's epoch. Once this succeeds, in-flight calls with an earlier epoch have no effect.</summary>
    Task<CloudAnswer> FenceAsync(string group, long epoch, CancellationToken cancellation);

    /// <summary>Lists a group's servers.</summary>
    Task<CloudListing> ListAsync(string group, CancellationToken cancellation);

    /// <summary>
    /// Looks up servers that the group has recorded but a listing omitted. Leave one out of the result only if it was certainly deleted
    /// or has left the group: it is then replaced. If the cloud cannot tell, return it with <see cref="ServerStatus.Unknown"/>.
    /// </summary>
    /// <remarks>The default lists the group a second time. Override it unless the cloud's listings are always complete.</remarks>
    async Task<CloudListing> FindAsync(string group, IReadOnlyList<string> servers, CancellationToken cancellation)
    {
        var listing = await ListAsync(group, cancellation);
        return listing with { Servers = [.. listing.Servers.IntersectBy(servers, server => server.Id, StringComparer.Ordinal)] };
    }

    /// <summary>Lists the servers of all groups, including groups that this cluster does not know.</summary>
    /// <remarks>A provider that was written without this call lists none.</remarks>
    internal Task<CloudListing> ListAllAsync(CancellationToken cancellation) => Task.FromResult(new CloudListing([]));

    /// <summary>Makes another group's server a member of this group. The server keeps running.</summary>
    internal Task<CloudAnswer> AdoptAsync(string group, long epoch, string server, CancellationToken cancellation) =>
        Task.FromResult(new CloudAnswer(CloudOutcome.Refused, $"{GetType().Name} cannot move a server to another group."));

    /// <summary>Records this cluster as the owner of the group's servers, unless another cluster owns them.</summary>
    internal Task<CloudAnswer> MarkAsync(string group, long epoch, CancellationToken cancellation) => Task.FromResult(CloudAnswer.Done);

    /// <summary>Makes this cluster the owner of the group's servers, even if another cluster owns them. Safe to repeat.</summary>
    internal Task<CloudAnswer> TakeOverAsync(string group, long epoch, CancellationToken cancellation) => Task.FromResult(CloudAnswer.Done);

    /// <summary>Creates a server. Repeating a client token does not create another.</summary>
    Task<CloudAnswer> CreateAsync(string group, long epoch, ServerOrder order, CancellationToken cancellation);

    /// <summary>Deletes a server. Also succeeds if the server no longer exists.</summary>
    Task<CloudAnswer> DeleteAsync(string group, long epoch, string server, CancellationToken cancellation);

    /// <summary>Removes a server from its group and leaves it running. Also succeeds if the server no longer exists.</summary>
    Task<CloudAnswer> DisownAsync(string group, long epoch, string server, CancellationToken cancellation);

    /// <summary>Adds a server to a load balancer.</summary>
    Task<CloudAnswer> AttachAsync(string group, long epoch, string server, LoadBalancer balancer, CancellationToken cancellation);

    /// <summary>Stops a load balancer from sending new connections to a server. Existing connections stay open.</summary>
    Task<CloudAnswer> DrainAsync(string group, long epoch, string server, LoadBalancer balancer, CancellationToken cancellation);

    /// <summary>Removes a server from a load balancer. Also succeeds if the server is not attached.</summary>
    Task<CloudAnswer> DetachAsync(string group, long epoch, string server, string balancer, CancellationToken cancellation);
}
