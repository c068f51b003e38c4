using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;

namespace ActorDist.Autoscale.Cloud.OpenStack;

/// <summary>
/// Lists the whole project, because Nova never mentions a cell that is down in a filtered listing. The groups of a node share the result.
/// A group gets each listing once, and only if the listing began after the group's last change.
/// </summary>
/// <remarks>
/// A page size also hides such a cell. The first page therefore has none, unless Nova has recently been too slow to answer.
/// </remarks>
internal sealed class ServerList(ComputeService compute, TimeSpan pageTimeout, TimeProvider time)
{
    private const string Route = "servers/detail";
    private const int PageSize = 200;
    private const int MaxPages = 250;
    private const int MaxRestarts = 3;
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan SmallPagesFor = TimeSpan.FromHours(1);

    private readonly Lock _gate = new();
    private readonly HashSet<string> _needNewer = new(StringComparer.Ordinal);
    private Task<Project>? _current;
    private long _completedAt;
    private long? _timedOutAt;

    /// <summary>Returns the group's servers, or the error that prevented the listing.</summary>
    public async Task<CloudListing> ReadAsync(string group, CancellationToken cancellation)
    {
        while (true)
        {
            var (reading, isUsable) = Join(group);
            var project = await reading.WaitAsync(cancellation);
            if (isUsable)
                return project.Listing with { Servers = [.. (project.Groups?[group] ?? []).OrderBy(server => server.CreatedMs)] };
        }
    }

    /// <summary>Returns the servers of all groups, from a listing that begins now.</summary>
    public async Task<CloudListing> ReadAllAsync(CancellationToken cancellation)
    {
        const string NoGroup = "";
        Invalidate(NoGroup);
        while (true)
        {
            var (reading, isUsable) = Join(NoGroup);
            var project = await reading.WaitAsync(cancellation);
            if (isUsable)
                return project.Listing with { Servers = [.. project.Groups?.SelectMany(servers => servers) ?? []] };
        }
    }

    /// <summary>The group has changed or has a new owner, so it must not use a listing that has already begun.</summary>
    public void Invalidate(string group)
    {
        lock (_gate)
        {
            _needNewer.Add(group);
        }
    }

    private static Project Failed(string error, TimeSpan? retryAfter = null) =>
        new(new CloudListing([], error) { RetryAfter = retryAfter });

    private (Task<Project> Reading, bool IsUsable) Join(string group)
    {
        lock (_gate)
        {
            if (_current is null || (_current.IsCompleted && (_needNewer.Contains(group) || time.GetElapsedTime(_completedAt) > MaxAge)))
            {
                _needNewer.Clear();
                _current = Task.Run(ReadProjectAsync);
            }

            return (_current, _needNewer.Add(group));
        }
    }

    private async Task<Project> ReadProjectAsync()
    {
        try
        {
            for (var restart = 0; restart < MaxRestarts; restart++)
            {
                if (await ReadPagesAsync() is { } project)
                    return project;
            }

            return Failed($"Cannot list the project's servers: Nova rejected the page marker {MaxRestarts} times.");
        }
        catch (Exception e) when (CloudErrors.Is(e, CancellationToken.None))
        {
            if (e is OperationCanceledException)
                _timedOutAt = time.GetTimestamp();
            return Failed($"Cannot list the project's servers: {CloudErrors.Reason(e)}", (e as KeystoneException)?.RetryAfter);
        }
        finally
        {
            _completedAt = time.GetTimestamp();
        }
    }

    /// <summary>
    /// Reads until a page is empty. A short page without a next link need not be the last: Nova removes duplicates after the limit.
    /// </summary>
    /// <returns>Null if the server that served as the marker was purged meanwhile.</returns>
    private async Task<Project?> ReadPagesAsync()
    {
        var servers = new Dictionary<string, (string Group, CloudServer Server)>(StringComparer.Ordinal);
        string? marker = null;
        for (var page = 0; page <= MaxPages; page++)
        {
            using var bound = CloudErrors.Bound(pageTimeout, CancellationToken.None);
            using var reply = await compute.SendAsync(HttpMethod.Get, PageAfter(marker), null, bound.Token);
            if (reply.StatusCode is HttpStatusCode.GatewayTimeout)
                _timedOutAt = time.GetTimestamp();
            if (reply.StatusCode == HttpStatusCode.BadRequest && marker is not null)
                return null;
            if (!reply.IsSuccessStatusCode)
                return Failed(await OpenStackError.OfAsync(reply, bound.Token), RetryAfter.Of(reply));
            if ((await reply.Content.ReadFromJsonAsync<JsonObject>(bound.Token))?["servers"] is not JsonArray listed)
                return Failed("Nova's reply has no list of servers. Check the compute endpoint.");
            if (listed.Count == 0)
            {
                return new Project(
                    new CloudListing([]) { AtMs = reply.Headers.Date?.ToUnixTimeMilliseconds() },
                    servers.Values.ToLookup(each => each.Group, each => each.Server, StringComparer.Ordinal));
            }

            foreach (var server in listed.OfType<JsonObject>())
            {
                marker = (string)server["id"]!;
                if (ServerMetadata.IsOutOfReach(server))
                    return Failed("A Nova cell is down, and its servers may belong to any group. Scaling resumes when it is back.");
                if (ServerMetadata.GroupOf(server) is { } group)
                    servers[marker] = (group, ServerMetadata.Read(server));
            }
        }

        return Failed($"The project has more than {MaxPages} pages of servers, which is the limit.");
    }

    private string PageAfter(string? marker) =>
        marker is not null ? $"{Route}?limit={PageSize}&marker={Uri.EscapeDataString(marker)}"
        : _timedOutAt is { } at && time.GetElapsedTime(at) < SmallPagesFor ? $"{Route}?limit={PageSize}"
        : Route;

    private sealed record Project(CloudListing Listing, ILookup<string, CloudServer>? Groups = null);
}
