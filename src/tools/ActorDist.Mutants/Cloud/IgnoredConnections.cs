using ActorDist.Autoscale.Cloud;

namespace ActorDist.Mutants.Cloud;

/// <summary>Broken: the node takes every server for idle, so it deletes a draining server that still has connections.</summary>
internal sealed class IgnoredConnections(ICloud own) : ICloud
{
    public async Task<CloudListing> ListAsync(string group, CancellationToken cancellation)
    {
        var listing = await own.ListAsync(group, cancellation);
        return listing with { Servers = [.. listing.Servers.Select(Idle)] };
    }

    public Task<CloudAnswer> FenceAsync(string group, long epoch, CancellationToken cancellation) =>
        own.FenceAsync(group, epoch, cancellation);

    public Task<CloudAnswer> CreateAsync(string group, long epoch, ServerOrder order, CancellationToken cancellation) =>
        own.CreateAsync(group, epoch, order, cancellation);

    public Task<CloudAnswer> DeleteAsync(string group, long epoch, string server, CancellationToken cancellation) =>
        own.DeleteAsync(group, epoch, server, cancellation);

    public Task<CloudAnswer> DisownAsync(string group, long epoch, string server, CancellationToken cancellation) =>
        own.DisownAsync(group, epoch, server, cancellation);

    public Task<CloudAnswer> AttachAsync(string group, long epoch, string server, LoadBalancer balancer, CancellationToken cancellation) =>
        own.AttachAsync(group, epoch, server, balancer, cancellation);

    public Task<CloudAnswer> DrainAsync(string group, long epoch, string server, LoadBalancer balancer, CancellationToken cancellation) =>
        own.DrainAsync(group, epoch, server, balancer, cancellation);

    public Task<CloudAnswer> DetachAsync(string group, long epoch, string server, string balancer, CancellationToken cancellation) =>
        own.DetachAsync(group, epoch, server, balancer, cancellation);

    private static CloudServer Idle(CloudServer server) =>
        server with { Nodes = [.. server.Nodes.Select(node => node with { Connections = 0 })] };
}
