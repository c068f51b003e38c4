using System.Globalization;
using System.Net;
using System.Net.Http.Json;
using System.Text.Json;

namespace ActorDist.Autoscale.Cloud;

/// <summary>
/// The HTTP client of the simulated cloud, with a concurrency limit and a timeout per call. A call that gets no response is reported as
/// unknown rather than failed, because the cloud may have applied it.
/// </summary>
internal sealed class HttpCloud : ICloud, IDisposable
{
    private const string Draining = "DRAINING";
    private const string ClusterHeader = "Cluster-Id";
    private const int DefaultPort = 80;
    private const int Page = 1000;
    private const int MostPages = 8;
    private const int MostInventoryPages = 1000;
    private const int MostReplyBytes = 4 * 1024 * 1024;
    private static readonly JsonSerializerOptions Format = new(JsonSerializerDefaults.Web);

    private readonly HttpClient _http;
    private readonly TimeSpan _timeout;
    private readonly CloudTraffic _traffic;

    /// <summary>Creates a client for the configured cloud.</summary>
    public HttpCloud(CloudSettings settings, CloudTraffic traffic)
    {
        _timeout = settings.Timeout;
        _traffic = traffic;
        _http = new HttpClient(new SocketsHttpHandler
        {
            ConnectTimeout = settings.Timeout,
            MaxConnectionsPerServer = settings.MaxConnections,
            PooledConnectionIdleTimeout = TimeSpan.FromSeconds(30),
            UseProxy = false,
        })
        {
            BaseAddress = settings.Url,
            Timeout = Timeout.InfiniteTimeSpan,
            MaxResponseContentBufferSize = MostReplyBytes,
        };
    }

    private sealed record NodeBody(string Balancer, int Port, string Condition, DateTimeOffset Changed, int Connections);

    private sealed record ServerBody(
        string Id, string Group, string Name, string Status, string Token, DateTimeOffset Created, string Label,
        IReadOnlyList<NodeBody>? Nodes, JsonElement Fault, string? DefaultBalancer, string? OwnerCluster, string? FirstCluster);

    /// <summary>The owner is empty if the group has none yet, and absent if the provider does not track owners.</summary>
    private sealed record ListBody(IReadOnlyList<ServerBody> Servers, string? Next, string? OwnerCluster);

    private sealed record ErrorBody(ErrorDetail? Error);

    private sealed record ErrorDetail(string Type, string Message, string? OwnerCluster);

    /// <summary>Returns the ID of this node's cluster, or null before it has joined one.</summary>
    internal Func<string?> ClusterId { get; init; } = () => null;

    /// <inheritdoc/>
    public Task<CloudAnswer> FenceAsync(string group, long epoch, CancellationToken cancellation) =>
        CallAsync(() => new HttpRequestMessage(HttpMethod.Put, "v1/fence") { Content = JsonContent.Create(new { group, epoch }) }, cancellation);

    /// <inheritdoc/>
    public Task<CloudAnswer> CreateAsync(string group, long epoch, ServerOrder order, CancellationToken cancellation) => CallAsync(
        () => new HttpRequestMessage(HttpMethod.Post, "v1/servers")
        {
            Content = JsonContent.Create(new
            {
                group,
                order.Name,
                order.Token,
                epoch,
                label = new ServerLabel(order.LaunchVersion, order.Balancing).ToString(),
                order.Launch,
            }),
        },
        cancellation);

    /// <inheritdoc/>
    public Task<CloudAnswer> DeleteAsync(string group, long epoch, string server, CancellationToken cancellation) => CallAsync(
        () => new HttpRequestMessage(HttpMethod.Delete, $"v1/servers/{Uri.EscapeDataString(server)}?{Fenced(group, epoch)}"), cancellation);

    /// <inheritdoc/>
    public Task<CloudAnswer> DisownAsync(string group, long epoch, string server, CancellationToken cancellation) => CallAsync(
        () => new HttpRequestMessage(HttpMethod.Post, $"v1/servers/{Uri.EscapeDataString(server)}/disown?{Fenced(group, epoch)}"), cancellation);

    /// <inheritdoc/>
    public Task<CloudAnswer> AttachAsync(string group, long epoch, string server, LoadBalancer balancer, CancellationToken cancellation) =>
        PutNodeAsync(group, epoch, server, balancer, "ENABLED", cancellation);

    /// <inheritdoc/>
    public Task<CloudAnswer> DrainAsync(string group, long epoch, string server, LoadBalancer balancer, CancellationToken cancellation) =>
        PutNodeAsync(group, epoch, server, balancer, Draining, cancellation);

    /// <inheritdoc/>
    public Task<CloudAnswer> DetachAsync(string group, long epoch, string server, string balancer, CancellationToken cancellation) => CallAsync(
        () => new HttpRequestMessage(HttpMethod.Delete, $"{NodeRoute(balancer, server)}?{Fenced(group, epoch)}"), cancellation);

    /// <inheritdoc/>
    Task<CloudAnswer> ICloud.AdoptAsync(string group, long epoch, string server, CancellationToken cancellation) => CallAsync(
        () => new HttpRequestMessage(HttpMethod.Post, $"v1/servers/{Uri.EscapeDataString(server)}/adopt?{Fenced(group, epoch)}"),
        cancellation);

    /// <inheritdoc/>
    Task<CloudAnswer> ICloud.MarkAsync(string group, long epoch, CancellationToken cancellation) => FenceAsync(group, epoch, cancellation);

    /// <inheritdoc/>
    async Task<CloudAnswer> ICloud.TakeOverAsync(string group, long epoch, CancellationToken cancellation)
    {
        var listing = await ListAsync(group, cancellation);
        if (listing.Error is { } error)
            return new CloudAnswer(CloudOutcome.Busy, error);

        // The group is this cluster's already, or the provider tracks no owners and has no such route.
        if (listing is { OtherOwner: null, NeedsMarks: false })
            return CloudAnswer.Done;
        return await CallAsync(
            () => new HttpRequestMessage(HttpMethod.Put, "v1/owner") { Content = JsonContent.Create(new { group, epoch }) }, cancellation);
    }

    /// <inheritdoc/>
    public Task<CloudListing> ListAsync(string group, CancellationToken cancellation) =>
        ListAsync(
            $"v1/servers?limit={Page}&group={Uri.EscapeDataString(group)}", $"group {group}", MostPages, isOptional: false, cancellation);

    /// <inheritdoc/>
    Task<CloudListing> ICloud.ListAllAsync(CancellationToken cancellation) =>
        ListAsync($"v1/inventory?limit={Page}", "all groups", MostInventoryPages, isOptional: true, cancellation);

    private async Task<CloudListing> ListAsync(string route, string owner, int mostPages, bool isOptional, CancellationToken cancellation)
    {
        var servers = new List<CloudServer>();
        string? marker = null;
        try
        {
            for (var page = 0; page < mostPages; page++)
            {
                _traffic.Count();
                using var bound = CloudErrors.Bound(_timeout, cancellation);
                using var reply = await _http.GetAsync(
                    $"{route}{(marker is null ? "" : $"&marker={Uri.EscapeDataString(marker)}")}",
                    bound.Token);
                if (isOptional && page == 0 && reply.StatusCode == HttpStatusCode.NotFound)
                {
                    return new CloudListing([]);
                }

                if (!reply.IsSuccessStatusCode)
                {
                    return new CloudListing([], await ErrorOfAsync(reply, bound.Token)) { RetryAfter = RetryAfter.Of(reply) };
                }

                var body = await reply.Content.ReadFromJsonAsync<ListBody>(Format, bound.Token);
                servers.AddRange(body!.Servers.Select(ServerOf));
                marker = body.Next;
                if (marker is null)
                {
                    return WithOwner(new CloudListing(servers) { AtMs = reply.Headers.Date?.ToUnixTimeMilliseconds() }, body.OwnerCluster);
                }
            }

            return new CloudListing([], $"The cloud lists more than {mostPages * Page} servers of {owner}, which is the limit.");
        }
        catch (Exception e) when (CloudErrors.Is(e, cancellation))
        {
            return new CloudListing([], $"Cannot list the servers of {owner}: {CloudErrors.Reason(e)}");
        }
    }

    /// <inheritdoc/>
    public Task<CloudListing> FindAsync(string group, IReadOnlyList<string> servers, CancellationToken cancellation) =>
        ServerInventory.FindEachAsync(servers, server => FindOneAsync(group, server, cancellation));

    /// <inheritdoc/>
    public void Dispose() => _http.Dispose();

    private static string Fenced(string group, long epoch) =>
        string.Create(CultureInfo.InvariantCulture, $"group={Uri.EscapeDataString(group)}&epoch={epoch}");

    private static string NodeRoute(string balancer, string server) =>
        $"v1/load-balancers/{Uri.EscapeDataString(balancer)}/nodes/{Uri.EscapeDataString(server)}";

    private static CloudServer ServerOf(ServerBody body)
    {
        var label = ServerLabel.Parse(body.Label);
        return new CloudServer(body.Id, ServerStatuses.Parse(body.Status), body.Token, body.Created.ToUnixTimeMilliseconds(), label.LaunchVersion)
        {
            Group = body.Group,
            Owner = body.OwnerCluster is { Length: > 0 } owner ? new OwnerMark(owner, body.FirstCluster ?? owner) : null,
            Name = body.Name,
            Fault = FaultOf(body.Fault),
            Balancing = BalancingOf(label, body.DefaultBalancer),
            Nodes = [.. (body.Nodes ?? []).Select(node => new BalancerNode(
                node.Balancer,
                node.Port,
                string.Equals(node.Condition, Draining, StringComparison.Ordinal),
                node.Changed.ToUnixTimeMilliseconds(),
                node.Connections))],
        };
    }

    /// <summary>Accepts a text, or an object with a message as Nova sends it.</summary>
    private static string FaultOf(JsonElement fault) => fault.ValueKind switch
    {
        JsonValueKind.String => fault.ToString(),
        JsonValueKind.Object when fault.TryGetProperty("message", out var message) => message.ToString(),
        _ => "",
    };

    private static LoadBalancing BalancingOf(ServerLabel label, string? defaultBalancer)
    {
        if (label.Balancing.Balancers.Count > 0 || string.IsNullOrEmpty(defaultBalancer))
            return label.Balancing;

        return new LoadBalancing([new LoadBalancer(defaultBalancer, DefaultPort)], LoadBalancing.MinDrainingSeconds);
    }

    private static async Task<string> ErrorOfAsync(HttpResponseMessage reply, CancellationToken cancellation) =>
        Describe(reply, await DetailOfAsync(reply, cancellation));

    private static string Describe(HttpResponseMessage reply, ErrorDetail? error) =>
        error is null ? $"HTTP {(int)reply.StatusCode}" : $"{error.Type}: {error.Message}";

    /// <summary>Returns null if the body is not an error of the protocol, such as a proxy's page.</summary>
    private static async Task<ErrorDetail?> DetailOfAsync(HttpResponseMessage reply, CancellationToken cancellation)
    {
        try
        {
            return (await reply.Content.ReadFromJsonAsync<ErrorBody>(Format, cancellation))?.Error;
        }
        catch (Exception e) when (e is JsonException or NotSupportedException)
        {
            return null;
        }
    }

    private CloudListing WithOwner(CloudListing listing, string? owner)
    {
        if (owner is null || ClusterId() is not { } cluster || string.Equals(owner, cluster, StringComparison.Ordinal))
            return listing;
        if (owner.Length > 0)
            return listing with { OtherOwner = owner };
        return listing with { NeedsMarks = true, IsUnmarked = listing.Servers.Count > 0 };
    }

    private async Task<CloudListing> FindOneAsync(string group, string id, CancellationToken cancellation)
    {
        _traffic.Count();
        try
        {
            using var bound = CloudErrors.Bound(_timeout, cancellation);
            using var reply = await _http.GetAsync(
                $"v1/servers/{Uri.EscapeDataString(id)}?group={Uri.EscapeDataString(group)}", bound.Token);
            if (reply.StatusCode == HttpStatusCode.NotFound)
                return new CloudListing([]);
            if (!reply.IsSuccessStatusCode)
                return ServerInventory.Failed(id, reply, await ErrorOfAsync(reply, bound.Token));
            var server = ServerOf((await reply.Content.ReadFromJsonAsync<ServerBody>(Format, bound.Token))!);
            return new CloudListing(server is { Status: ServerStatus.Deleted, Nodes.Count: 0 } ? [] : [server]);
        }
        catch (Exception e) when (CloudErrors.Is(e, cancellation))
        {
            return new CloudListing([], $"Cannot look up server {id}: {CloudErrors.Reason(e)}");
        }
    }

    private Task<CloudAnswer> PutNodeAsync(
        string group, long epoch, string server, LoadBalancer balancer, string condition, CancellationToken cancellation) => CallAsync(
        () => new HttpRequestMessage(
            HttpMethod.Put,
            string.Create(CultureInfo.InvariantCulture, $"{NodeRoute(balancer.Id, server)}?{Fenced(group, epoch)}&port={balancer.Port}&condition={condition}")),
        cancellation);

    private async Task<CloudAnswer> CallAsync(Func<HttpRequestMessage> request, CancellationToken cancellation)
    {
        _traffic.Count();
        try
        {
            using var bound = CloudErrors.Bound(_timeout, cancellation);
            using var message = request();
            if (ClusterId() is { } cluster)
                message.Headers.Add(ClusterHeader, cluster);
            CloudErrors.PreventResend(message);
            using var reply = await _http.SendAsync(message, bound.Token);
            if (reply.IsSuccessStatusCode)
            {
                if (message.Method != HttpMethod.Post || reply.Content.Headers.ContentLength is null or 0)
                    return CloudAnswer.Done;

                // A repeated token returns the server that it created earlier, which may have been deleted since.
                var created = await reply.Content.ReadFromJsonAsync<ServerBody>(Format, bound.Token);
                return CloudAnswer.Done with
                {
                    ServerId = created?.Id,
                    IsSpent = ServerStatuses.Parse(created?.Status ?? "") == ServerStatus.Deleted,
                };
            }

            var detail = await DetailOfAsync(reply, bound.Token);
            var error = Describe(reply, detail);
            return new CloudAnswer(
                reply.StatusCode switch
                {
                    HttpStatusCode.NotFound when error.StartsWith("ServerNotFoundError", StringComparison.Ordinal)
                        || error.StartsWith("NodeNotFoundError", StringComparison.Ordinal) => CloudOutcome.Done,
                    HttpStatusCode.Conflict => CloudOutcome.Stale,
                    HttpStatusCode.TooManyRequests or HttpStatusCode.ServiceUnavailable or HttpStatusCode.Unauthorized => CloudOutcome.Busy,
                    < HttpStatusCode.InternalServerError => CloudOutcome.Refused,
                    _ => CloudOutcome.Unknown,
                },
                error)
            {
                RetryAfter = RetryAfter.Of(reply),
                OtherOwner = detail?.OwnerCluster,
            };
        }
        catch (Exception e) when (CloudErrors.Is(e, cancellation))
        {
            return CloudErrors.Answer(e);
        }
    }
}
