using System.Diagnostics;
using System.Text;
using System.Text.Json.Nodes;

namespace ActorDist.Client;

/// <summary>What a program holds is lost with its session, which lives for as long as it is renewed.</summary>
internal sealed class LiveSession : IAsyncDisposable
{
    private readonly CancellationTokenSource _ended = new();
    private readonly CancellationTokenSource _lost = new();
    private readonly NodeRequests _nodes;
    private readonly TimeSpan _lease;
    private readonly Task _renewing;

    private LiveSession(NodeRequests nodes, string id, TimeSpan lease)
    {
        (_nodes, Id, _lease, Lost) = (nodes, id, lease, _lost.Token);
        _renewing = RenewAsync();
    }

    public string Id { get; }

    /// <summary>Cancelled when it may have ended: the cluster could not be reached for the length of the lease.</summary>
    public CancellationToken Lost { get; }

    /// <summary>Opens one; it is renewed from then on, since waiting may take longer than the lease.</summary>
    public static async Task<LiveSession> OpenAsync(NodeRequests nodes, TimeSpan lease, CancellationToken cancellation)
    {
        var reply = await KeepAsync(nodes, "sessions", new JsonObject { ["leaseMs"] = (long)lease.TotalMilliseconds, ["owner"] = Environment.MachineName }, cancellation);
        return new LiveSession(nodes, reply.Expect().Text("session")!, lease);
    }

    /// <summary>Has a recipe do something under this session.</summary>
    public Task<Reply> DoAsync(string recipe, string operation, JsonObject command, CancellationToken cancellation)
    {
        command["session"] = Id;
        return SendAsync(_nodes, $"{recipe}/{operation}", command, cancellation);
    }

    /// <summary>Ends it, and gives up what is held under it.</summary>
    public async ValueTask DisposeAsync()
    {
        if (_ended.IsCancellationRequested)
            return;
        await _ended.CancelAsync();
        await _renewing;
        try
        {
            (await _nodes.SendAsync(HttpMethod.Delete, $"v1/recipes/sessions/{Uri.EscapeDataString(Id)}", body: null, CancellationToken.None)).Expect(404, 410);
        }
        catch (NotDoneException)
        {
            // It ends by itself with its lease.
        }
        finally
        {
            _ended.Dispose();
            _lost.Dispose();
        }
    }

    /// <summary>Has a recipe do something.</summary>
    internal static Task<Reply> SendAsync(NodeRequests nodes, string route, JsonObject body, CancellationToken cancellation) =>
        nodes.SendAsync(HttpMethod.Post, $"v1/recipes/{route}", Encoding.UTF8.GetBytes(body.ToJsonString()), cancellation);

    /// <summary>Opens or renews, which needs no name: a session that was opened and never used expires.</summary>
    private static Task<Reply> KeepAsync(NodeRequests nodes, string route, JsonObject body, CancellationToken cancellation) =>
        nodes.SendAsync(HttpMethod.Post, $"v1/recipes/{route}", Encoding.UTF8.GetBytes(body.ToJsonString()), Repetition.Harmless, cancellation);

    private async Task RenewAsync()
    {
        var renewedAt = Stopwatch.GetTimestamp();
        try
        {
            while (true)
            {
                await Task.Delay(_lease / 3, _ended.Token);
                using var bound = CancellationTokenSource.CreateLinkedTokenSource(_ended.Token);
                var left = _lease - Stopwatch.GetElapsedTime(renewedAt);
                if (left <= TimeSpan.Zero)
                    break;
                bound.CancelAfter(left);
                var sentAt = Stopwatch.GetTimestamp();
                var reply = await KeepAsync(_nodes, "sessions/renew", new JsonObject { ["sessions"] = new JsonArray(Id) }, bound.Token);
                if (reply.Expect().Json["lost"] is not JsonArray { Count: 0 })
                    break;
                // The lease runs from before it was asked for.
                renewedAt = sentAt;
            }
        }
        catch (OperationCanceledException) when (_ended.IsCancellationRequested)
        {
            return;
        }
        catch (Exception e) when (e is OperationCanceledException or NotDoneException or RefusedException)
        {
            // Nobody renewed it in time.
        }

        await _lost.CancelAsync();
    }
}
