using System.Net.Http.Json;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;

namespace ActorDist.Harness.Cloud;

/// <summary>A client that inspects the simulated cloud independently of the nodes, and controls its faults.</summary>
internal sealed class CloudClient(Uri address)
{
    /// <summary>How the cloud writes and reads JSON; a field that it does not know is refused.</summary>
    public static readonly JsonSerializerOptions Format = new(JsonSerializerDefaults.Web)
    {
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    private static readonly HttpClient Http = new(new TimeoutHandler(TimeSpan.FromSeconds(10))) { Timeout = Timeout.InfiniteTimeSpan };

    private sealed record LedgerBody(IReadOnlyList<LedgerEntry> Entries, long? Next);

    private sealed record ListBody(IReadOnlyList<CloudServer> Servers, string? Next, string? OwnerCluster = null);

    private sealed record NodesBody(IReadOnlyList<CloudNode> Nodes);

    /// <summary>Whether it answers.</summary>
    public async Task<bool> AnswersAsync(CancellationToken cancellation)
    {
        try
        {
            await TotalsAsync(cancellation);
            return true;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }

    /// <summary>Sums over all groups.</summary>
    /// <exception cref="HttpRequestException">It did not answer.</exception>
    public async Task<CloudTotals> TotalsAsync(CancellationToken cancellation) =>
        (await Http.GetFromJsonAsync<CloudTotals>(new Uri(address, "v1/totals"), Format, cancellation))!;

    /// <summary>The cloud's ledger of performed and rejected calls, in order. A null group selects all groups.</summary>
    /// <exception cref="HttpRequestException">It did not answer.</exception>
    public async Task<IReadOnlyList<LedgerEntry>> LedgerAsync(string? group, CancellationToken cancellation)
    {
        var entries = new List<LedgerEntry>();
        for (long? after = 0; after is not null;)
        {
            var page = (await Http.GetFromJsonAsync<LedgerBody>(
                new Uri(address, $"v1/ledger?after={after}{(group is null ? "" : $"&group={Uri.EscapeDataString(group)}")}"), Format, cancellation))!;
            entries.AddRange(page.Entries);
            after = page.Next;
        }

        return entries;
    }

    /// <summary>A group's servers that exist.</summary>
    /// <exception cref="HttpRequestException">It did not answer.</exception>
    public async Task<IReadOnlyList<CloudServer>> ServersAsync(string group, CancellationToken cancellation)
    {
        var servers = new List<CloudServer>();
        for (var marker = ""; marker is not null;)
        {
            var page = (await Http.GetFromJsonAsync<ListBody>(
                new Uri(address, $"v1/servers?group={Uri.EscapeDataString(group)}{(marker.Length > 0 ? $"&marker={marker}" : "")}"),
                Format,
                cancellation))!;
            servers.AddRange(page.Servers);
            marker = page.Next;
        }

        return servers;
    }

    /// <summary>The first 1,000 servers of all groups. Injected faults do not affect this call.</summary>
    /// <exception cref="HttpRequestException">It did not answer.</exception>
    public async Task<IReadOnlyList<CloudServer>> AllServersAsync(CancellationToken cancellation) =>
        (await Http.GetFromJsonAsync<ListBody>(new Uri(address, "v1/operator/servers"), Format, cancellation))!.Servers;

    /// <summary>Ends the builds that the fault "stuck" has stalled.</summary>
    /// <exception cref="HttpRequestException">It did not answer.</exception>
    public async Task FinishBuildsAsync(CancellationToken cancellation)
    {
        using var reply = await Http.PostAsync(new Uri(address, "v1/operator/finish-builds"), content: null, cancellation);
        reply.EnsureSuccessStatusCode();
    }

    /// <summary>Deletes a server as a cloud operator would, without telling the autoscaler.</summary>
    /// <exception cref="HttpRequestException">It did not answer, or has no such server.</exception>
    public async Task DeleteByOperatorAsync(string server, CancellationToken cancellation)
    {
        using var reply = await Http.DeleteAsync(new Uri(address, $"v1/operator/servers/{server}"), cancellation);
        reply.EnsureSuccessStatusCode();
    }

    /// <summary>Puts a server into ERROR, unless it has been deleted.</summary>
    /// <exception cref="HttpRequestException">It did not answer.</exception>
    public async Task FailBuildAsync(string server, CancellationToken cancellation)
    {
        using var reply = await Http.PutAsJsonAsync(
            new Uri(address, $"v1/operator/servers/{server}/status"), new { Status = "ERROR" }, Format, cancellation);
        if (reply.StatusCode != System.Net.HttpStatusCode.NotFound)
            reply.EnsureSuccessStatusCode();
    }

    /// <summary>All nodes of a load balancer, including those added by the operator.</summary>
    /// <exception cref="HttpRequestException">It did not answer.</exception>
    public async Task<IReadOnlyList<CloudNode>> NodesAsync(string balancer, CancellationToken cancellation) =>
        (await Http.GetFromJsonAsync<NodesBody>(new Uri(address, $"v1/load-balancers/{balancer}"), Format, cancellation))!.Nodes;

    /// <summary>Sets a load balancer node's connection count, creating the node if needed.</summary>
    /// <exception cref="HttpRequestException">It did not answer, or refused.</exception>
    public async Task PutNodeByOperatorAsync(string balancer, string server, int port, int connections, CancellationToken cancellation)
    {
        using var reply = await Http.PutAsync(
            new Uri(address, $"v1/operator/load-balancers/{balancer}/nodes/{server}?port={port}&connections={connections}"), null, cancellation);
        reply.EnsureSuccessStatusCode();
    }

    /// <summary>Removes a load balancer node without telling the autoscaler.</summary>
    /// <exception cref="HttpRequestException">It did not answer, or has no such node.</exception>
    public async Task RemoveNodeByOperatorAsync(string balancer, string server, CancellationToken cancellation)
    {
        using var reply = await Http.DeleteAsync(new Uri(address, $"v1/operator/load-balancers/{balancer}/nodes/{server}"), cancellation);
        reply.EnsureSuccessStatusCode();
    }

    /// <summary>Switches a fault on.</summary>
    /// <exception cref="HttpRequestException">It did not answer, or refused the fault.</exception>
    public async Task AddFaultAsync(CloudFault fault, CancellationToken cancellation)
    {
        using var reply = await Http.PostAsJsonAsync(new Uri(address, "v1/faults"), fault, Format, cancellation);
        reply.EnsureSuccessStatusCode();
    }

    /// <summary>Whether any fault will affect further calls.</summary>
    /// <exception cref="HttpRequestException">It did not answer.</exception>
    public async Task<bool> HasFaultsAsync(CancellationToken cancellation)
    {
        var body = await Http.GetFromJsonAsync<JsonObject>(new Uri(address, "v1/faults"), Format, cancellation);
        return body!["faults"]!.AsArray().Any(fault => (int?)fault!["left"] != 0);
    }

    /// <summary>Switches all faults off.</summary>
    /// <exception cref="HttpRequestException">It did not answer.</exception>
    public async Task ClearFaultsAsync(CancellationToken cancellation)
    {
        using var reply = await Http.DeleteAsync(new Uri(address, "v1/faults"), cancellation);
        reply.EnsureSuccessStatusCode();
    }
}

/// <summary>Totals over all groups of a cloud.</summary>
/// <param name="Servers">Existing servers.</param>
/// <param name="Created">Servers ever created.</param>
/// <param name="Groups">Groups that have a fencing token.</param>
/// <param name="Refused">Calls rejected for a stale epoch.</param>
/// <param name="Calls">API calls since the cloud started.</param>
internal sealed record CloudTotals(long Servers, long Created, long Groups, long Refused, long Calls);
