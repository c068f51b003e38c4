using System.Globalization;
using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using Xunit;

namespace ActorDist.SystemTests.Registers;

/// <summary>
/// Clients on all nodes transfer money between accounts in transactions. The total must stay the same, whichever node dies.
/// </summary>
internal sealed class Accounts(IReadOnlyList<NodeProcess> nodes)
{
    private const int Count = 4;
    private const int Each = 100;
    private const int Clients = 6;
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);
    private readonly string _name = $"account-{Guid.NewGuid():N}";
    private int _moved;

    /// <summary>Transfers that were answered.</summary>
    public int Moved => Volatile.Read(ref _moved);

    /// <summary>Fills the accounts.</summary>
    public async Task OpenAsync(CancellationToken cancellation)
    {
        var filled = await SendAsync(nodes[0], new { success = Names.Select(name => new { put = name, value = $"{Each}" }) }, cancellation);
        Assert.Equal(HttpStatusCode.OK, filled?.Status);
    }

    /// <summary>Transfers money until it is stopped. An unanswered transfer is retried on another node with the same key.</summary>
    public Task MoveAsync(CancellationToken stop) => Task.WhenAll(Enumerable.Range(0, Clients).Select(client => MoveAsync(client, stop)));

    /// <summary>Asserts on each of these nodes that a transaction over all accounts reads the full total.</summary>
    public async Task AreWholeAsync(IEnumerable<NodeProcess> witnesses, CancellationToken cancellation)
    {
        foreach (var witness in witnesses)
        {
            var read = await SendAsync(witness, new { success = Names.Select(name => new { get = name }) }, cancellation);
            Assert.Equal(HttpStatusCode.OK, read?.Status);
            Assert.Equal(Count * Each, read!.Value.Body.GetProperty("responses").EnumerateArray().Sum(
                response => int.Parse(response.GetProperty("value").GetString()!, CultureInfo.InvariantCulture)));
        }
    }

    private IEnumerable<string> Names => Enumerable.Range(0, Count).Select(i => $"{_name}-{i}");

    private async Task MoveAsync(int client, CancellationToken stop)
    {
        var random = new Random(client);
        for (var number = 0; !stop.IsCancellationRequested; number++)
        {
            var (from, to, amount) = (random.Next(Count), random.Next(1, Count), random.Next(1, 10));
            var transfer = new
            {
                name = $"{_name} {client} {number}",
                success = new object[]
                {
                    new { increment = $"{_name}-{from}", delta = -amount },
                    new { increment = $"{_name}-{(from + to) % Count}", delta = amount },
                },
            };
            for (var attempt = 0; !stop.IsCancellationRequested; attempt++)
            {
                if (await SendAsync(nodes[(client + attempt) % nodes.Count], transfer, CancellationToken.None) is not { Status: HttpStatusCode.OK })
                    continue;
                Interlocked.Increment(ref _moved);
                break;
            }
        }
    }

    private static async Task<(HttpStatusCode Status, JsonElement Body)?> SendAsync(NodeProcess node, object transaction, CancellationToken cancellation)
    {
        using var http = new HttpClient { BaseAddress = node.Spec.Http, Timeout = Patience };
        http.DefaultRequestHeaders.Add(NodeHttp.KeyHeader, NodeHttp.NoKey);
        try
        {
            using var answer = await http.PostAsJsonAsync("v1/transactions", transaction, cancellation);
            return (answer.StatusCode, await answer.Content.ReadFromJsonAsync<JsonElement>(cancellation));
        }
        catch (Exception e) when (e is HttpRequestException or TaskCanceledException && !cancellation.IsCancellationRequested)
        {
            return null;
        }
    }
}
