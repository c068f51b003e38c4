using System.Collections.Concurrent;
using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;

namespace ActorDist.Autoscale.Cloud.OpenStack;

/// <summary>Manages servers through Nova, OpenStack's compute service.</summary>
/// <remarks>
/// Nova supports neither client tokens nor fencing, so this class emulates both within one node. It searches for the server before retrying
/// a create call with an unknown outcome, and it rejects stale epochs locally. A late call from another node can still create an extra
/// server, which convergence later deletes as surplus.
/// </remarks>
internal sealed class OpenStackCloud : ICloud, IDisposable
{
    private const string NothingToMark =
        "Nova cannot mark any of its servers in their current status. Wait until one is ACTIVE, or delete them in Nova.";

    /// <summary>
    /// The minimum wait before resending an unanswered create call. Nova may keep working on it after the client times out.
    /// </summary>
    private static readonly TimeSpan LeastPatience = TimeSpan.FromMinutes(1);

    private readonly ComputeService _compute;
    private readonly ServerList _list;
    private readonly UnconfirmedCreations _doubtful;
    private readonly TimeSpan _timeout;
    private readonly ConcurrentDictionary<string, long> _fences = new(StringComparer.Ordinal);

    /// <summary>The mark for each group's new servers, from its latest listing or takeover.</summary>
    private readonly ConcurrentDictionary<string, OwnerMark> _marks = new(StringComparer.Ordinal);

    /// <summary>Creates a client. <see cref="CloudSettings.OpenStack"/> must be set.</summary>
    public OpenStackCloud(CloudSettings cloud, CloudTraffic traffic, TimeProvider time)
    {
        ArgumentNullException.ThrowIfNull(cloud);
        var settings = cloud.OpenStack ?? throw new ArgumentException("there is no OpenStack in these settings", nameof(cloud));
        _timeout = cloud.Timeout;
        _compute = new ComputeService(cloud, settings, traffic, time);
        _list = new ServerList(_compute, _timeout, time);
        _doubtful = new UnconfirmedCreations(2 * _timeout > LeastPatience ? 2 * _timeout : LeastPatience, time);
        Launches = new NovaLaunchCheck(_compute, settings.Microversion);
    }

    internal NovaLaunchCheck Launches { get; }

    /// <summary>Returns the ID of this node's cluster, or null before it has joined one.</summary>
    public required Func<string?> ClusterId { get; init; }

    /// <inheritdoc/>
    public void Dispose() => _compute.Dispose();

    /// <inheritdoc/>
    public Task<CloudAnswer> FenceAsync(string group, long epoch, CancellationToken cancellation)
    {
        _list.Invalidate(group);
        return Task.FromResult(IsOver(group, epoch) ? Stale(group, epoch) : CloudAnswer.Done);
    }

    /// <inheritdoc/>
    public async Task<CloudListing> ListAsync(string group, CancellationToken cancellation)
    {
        var listing = await _list.ReadAsync(group, cancellation);
        if (listing.Error is not null || ClusterId() is not { } cluster)
            return listing;
        var ownership = new GroupOwnership(listing.Servers, cluster);
        if (ownership.OtherOwner is { } other)
            return listing with { OtherOwner = other };
        _marks[group] = ownership.Mark;
        return listing with { NeedsMarks = ownership.Markable.Count > 0, IsUnmarked = ownership.IsUnmarked };
    }

    /// <inheritdoc/>
    Task<CloudAnswer> ICloud.MarkAsync(string group, long epoch, CancellationToken cancellation) =>
        MarkAsync(group, epoch, takesOver: false, cancellation);

    /// <inheritdoc/>
    Task<CloudAnswer> ICloud.TakeOverAsync(string group, long epoch, CancellationToken cancellation) =>
        MarkAsync(group, epoch, takesOver: true, cancellation);

    /// <inheritdoc/>
    Task<CloudListing> ICloud.ListAllAsync(CancellationToken cancellation) => _list.ReadAllAsync(cancellation);

    /// <inheritdoc/>
    Task<CloudAnswer> ICloud.AdoptAsync(string group, long epoch, string server, CancellationToken cancellation) =>
        PutMetadataAsync(group, epoch, server, ServerMetadata.GroupKey, group, cancellation);

    /// <inheritdoc/>
    public Task<CloudListing> FindAsync(string group, IReadOnlyList<string> servers, CancellationToken cancellation) =>
        ServerInventory.FindEachAsync(servers, server => FindOneAsync(group, server, cancellation));

    /// <inheritdoc/>
    public async Task<CloudAnswer> CreateAsync(string group, long epoch, ServerOrder order, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(order);
        if (_doubtful.Left(group, order.Token) is { } left)
        {
            var listing = await ListAsync(group, cancellation);
            return listing.Error is not null ? new CloudAnswer(CloudOutcome.Busy, listing.Error) { RetryAfter = listing.RetryAfter }
                : listing.Servers.FirstOrDefault(server => string.Equals(server.Token, order.Token, StringComparison.Ordinal)) is { } found
                    ? CloudAnswer.Done with { ServerId = found.Id }
                : new CloudAnswer(CloudOutcome.Busy, $"The creation of {order.Name} was not answered, and may be under way.") { RetryAfter = left };
        }

        var mark = _marks.GetValueOrDefault(group) ?? OwnerMark.Parse(ClusterId());
        if (ServerMetadata.Request(group, order, mark) is not { } request)
            return new CloudAnswer(CloudOutcome.Refused, NovaLaunchCheck.NoServer);
        var answer = await CallAsync(group, epoch, HttpMethod.Post, "servers", request, cancellation);
        if (answer.Outcome is CloudOutcome.Unknown)
            _doubtful.Add(group, order.Token);
        return answer;
    }

    /// <inheritdoc/>
    public Task<CloudAnswer> DeleteAsync(string group, long epoch, string server, CancellationToken cancellation) =>
        CallAsync(group, epoch, HttpMethod.Delete, $"servers/{Uri.EscapeDataString(server)}", null, cancellation);

    /// <inheritdoc/>
    public Task<CloudAnswer> DisownAsync(string group, long epoch, string server, CancellationToken cancellation) => CallAsync(
        group, epoch, HttpMethod.Delete, $"servers/{Uri.EscapeDataString(server)}/metadata/{ServerMetadata.GroupKey}", null, cancellation);

    /// <inheritdoc/>
    public Task<CloudAnswer> AttachAsync(string group, long epoch, string server, LoadBalancer balancer, CancellationToken cancellation) => NoBalancer();

    /// <inheritdoc/>
    public Task<CloudAnswer> DrainAsync(string group, long epoch, string server, LoadBalancer balancer, CancellationToken cancellation) => NoBalancer();

    /// <inheritdoc/>
    public Task<CloudAnswer> DetachAsync(string group, long epoch, string server, string balancer, CancellationToken cancellation) => NoBalancer();

    private static Task<CloudAnswer> NoBalancer() => Task.FromResult(new CloudAnswer(CloudOutcome.Refused, NovaLaunchCheck.NoBalancers));

    private static CloudAnswer Stale(string group, long epoch) => new(CloudOutcome.Stale, $"Epoch {epoch} of group {group} is stale.");

    private static CloudOutcome OutcomeOf(HttpResponseMessage reply, HttpMethod method) => reply.StatusCode switch
    {
        // Already deleted.
        HttpStatusCode.NotFound when method == HttpMethod.Delete => CloudOutcome.Done,
        // The server is locked or busy. On a create call, 409 instead means a problem with the launch configuration.
        HttpStatusCode.Conflict when method != HttpMethod.Post => CloudOutcome.Busy,
        HttpStatusCode.Unauthorized or HttpStatusCode.RequestTimeout or HttpStatusCode.TooManyRequests or HttpStatusCode.ServiceUnavailable => CloudOutcome.Busy,
        // Older Nova versions throttle with 413. Without Retry-After, the status means that the body is too large.
        HttpStatusCode.RequestEntityTooLarge when reply.Headers.RetryAfter is not null => CloudOutcome.Busy,
        >= HttpStatusCode.BadRequest and < HttpStatusCode.InternalServerError => CloudOutcome.Refused,
        _ => CloudOutcome.Unknown,
    };

    private bool IsOver(string group, long epoch) => _fences.AddOrUpdate(group, epoch, (_, fence) => Math.Max(fence, epoch)) != epoch;

    /// <summary>The other cluster that has moved a server into a group of its own, or null.</summary>
    private string? AdopterOf(JsonObject server)
    {
        if (ServerMetadata.GroupOf(server) is null || ServerMetadata.OwnerOf(server) is not { } owner || ClusterId() is not { } cluster)
            return null;
        return owner.IsOf(cluster) ? null : owner.Cluster;
    }

    /// <summary>A takeover succeeds with the first mark. Convergence later marks the servers that Nova refuses now.</summary>
    private async Task<CloudAnswer> MarkAsync(string group, long epoch, bool takesOver, CancellationToken cancellation)
    {
        if (ClusterId() is not { } cluster)
            return new CloudAnswer(CloudOutcome.Busy, "This node has not joined a cluster yet.");
        _list.Invalidate(group);
        var listing = await _list.ReadAsync(group, cancellation);
        if (listing.Error is { } error)
            return new CloudAnswer(CloudOutcome.Busy, error) { RetryAfter = listing.RetryAfter };
        var ownership = new GroupOwnership(listing.Servers, cluster);
        if (ownership.OtherOwner is not null && !takesOver)
            return CloudAnswer.Done;

        // Without a mark, nothing would stop the former cluster.
        var isOwned = ownership is { OtherOwner: null, IsUnmarked: false };
        CloudAnswer? failure = null;
        foreach (var server in ownership.Markable)
        {
            var answer = await PutMetadataAsync(group, epoch, server.Id, ServerMetadata.ClusterKey, $"{ownership.Mark}", cancellation);
            if (answer.Outcome is CloudOutcome.Done)
                isOwned = true;
            else
                failure = answer;
            if (answer.Outcome is CloudOutcome.Unknown || answer.RetryAfter is not null)
                break;
        }

        if (!isOwned)
            return failure ?? new CloudAnswer(CloudOutcome.Busy, NothingToMark);
        _marks[group] = ownership.Mark;
        return takesOver ? CloudAnswer.Done : failure ?? CloudAnswer.Done;
    }

    private Task<CloudAnswer> PutMetadataAsync(
        string group, long epoch, string server, string key, string value, CancellationToken cancellation) => CallAsync(
        group,
        epoch,
        HttpMethod.Put,
        $"servers/{Uri.EscapeDataString(server)}/metadata/{key}",
        new JsonObject { ["meta"] = new JsonObject { [key] = value } },
        cancellation);

    private async Task<CloudListing> FindOneAsync(string group, string id, CancellationToken cancellation)
    {
        try
        {
            using var bound = CloudErrors.Bound(_timeout, cancellation);
            using var reply = await _compute.SendAsync(HttpMethod.Get, $"servers/{Uri.EscapeDataString(id)}", null, bound.Token);
            if (reply.StatusCode == HttpStatusCode.NotFound)
                return new CloudListing([]);
            if (!reply.IsSuccessStatusCode)
                return ServerInventory.Failed(id, reply, await OpenStackError.OfAsync(reply, bound.Token));
            var body = await reply.Content.ReadFromJsonAsync<JsonObject>(bound.Token);
            if (body?["server"] is not JsonObject server)
                return ServerInventory.Unknown(id, "Nova's reply has no server.");
            if (ServerMetadata.IsOutOfReach(server))
                return ServerInventory.Unknown(id, "its Nova cell is down.");
            if (ServerMetadata.HasLeft(server, group))
                return new CloudListing([]) { OtherOwner = AdopterOf(server) };
            return new CloudListing([ServerMetadata.Read(server)]);
        }
        catch (Exception e) when (CloudErrors.Is(e, cancellation))
        {
            var error = $"Cannot look up server {id}: {CloudErrors.Reason(e)}";
            return new CloudListing([], error) { RetryAfter = (e as KeystoneException)?.RetryAfter };
        }
    }

    private async Task<CloudAnswer> CallAsync(
        string group, long epoch, HttpMethod method, string route, JsonObject? body, CancellationToken cancellation)
    {
        if (IsOver(group, epoch))
            return Stale(group, epoch);
        try
        {
            using var bound = CloudErrors.Bound(_timeout, cancellation);
            using var reply = await _compute.SendAsync(method, route, body, bound.Token);
            if (reply.IsSuccessStatusCode && method == HttpMethod.Post)
            {
                var created = await reply.Content.ReadFromJsonAsync<JsonObject>(bound.Token);
                return CloudAnswer.Done with { ServerId = (string?)created?["server"]?["id"] };
            }

            return reply.IsSuccessStatusCode || OutcomeOf(reply, method) is CloudOutcome.Done
                ? CloudAnswer.Done
                : new CloudAnswer(OutcomeOf(reply, method), await OpenStackError.OfAsync(reply, bound.Token)) { RetryAfter = RetryAfter.Of(reply) };
        }
        catch (KeystoneException e)
        {
            return new CloudAnswer(CloudOutcome.Busy, e.Message) { RetryAfter = e.RetryAfter };
        }
        catch (Exception e) when (CloudErrors.Is(e, cancellation))
        {
            return CloudErrors.Answer(e);
        }
        finally
        {
            _list.Invalidate(group);
        }
    }
}
