using System.Diagnostics;
using System.Text.Json.Nodes;

namespace ActorDist.Client;

/// <summary>A lock session that is renewed in the background until it is disposed or lost.</summary>
internal sealed class LiveSession : IAsyncDisposable
{
    /// <summary>
    /// Sets the pace of renewal attempts. A renewal is due after a third of the lease, which leaves time to try eight nodes.
    /// </summary>
    private const int AttemptsPerLease = 12;

    private static readonly TimeSpan LongestAttemptInterval = TimeSpan.FromSeconds(1);

    private readonly CancellationTokenSource _lost = new();
    private readonly CancellationTokenSource _ended;
    private readonly NodeRequests _nodes;
    private readonly TimeSpan _lease;
    private readonly Task _renewing;
    private readonly Lazy<Task> _closed;

    private LiveSession(NodeRequests nodes, string id, TimeSpan lease, long renewedAt)
    {
        _nodes = nodes;
        _lease = lease;
        Id = id;
        Lost = _lost.Token;
        _ended = CancellationTokenSource.CreateLinkedTokenSource(Lost);
        _closed = new Lazy<Task>(CloseAsync);
        _renewing = KeepAliveAsync(renewedAt);
    }

    public string Id { get; }

    /// <summary>Cancelled when the session has ended in the cluster, or could not be renewed within its lease.</summary>
    public CancellationToken Lost { get; }

    /// <summary>Opens a session. That needs no idempotency key, because an unused session expires.</summary>
    public static async Task<LiveSession> OpenAsync(NodeRequests nodes, TimeSpan lease, CancellationToken cancellation)
    {
        var sentAt = Stopwatch.GetTimestamp();
        var reply = await nodes.SendAsync(Opening(lease, Environment.MachineName), cancellation);
        var id = reply.Expect().Text("session")!;
        if (Stopwatch.GetElapsedTime(sentAt) < lease / 3)
            return new LiveSession(nodes, id, lease, sentAt);

        // The lease is measured from before the request was sent. A slow reply has used up much of it, so renew immediately.
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(lease);
        var renewedAt = await RenewAsync(nodes, id, lease, limit.Token);
        cancellation.ThrowIfCancellationRequested();
        return new LiveSession(nodes, id, lease, renewedAt ?? throw NotRenewed(id));
    }

    /// <summary>The route of a recipe, below /v1/recipes.</summary>
    /// <exception cref="RefusedException">The name cannot be part of a URL.</exception>
    public static string RouteOf(string kind, string name) => $"{kind}/{Routes.Segment(kind, name)}";

    public static Call Opening(TimeSpan lease, string owner)
    {
        var body = new JsonObject { ["leaseMs"] = (long)lease.TotalMilliseconds, ["owner"] = owner };
        return Call.Post("v1/recipes/sessions", body) with { Repetition = Repetition.Harmless, EndsWithSession = true };
    }

    public static Call Closing(string session) => Call.Delete($"v1/recipes/sessions/{Uri.EscapeDataString(session)}");

    /// <summary>The request that renews sessions.</summary>
    public static Call Renewal(params string[] sessions)
    {
        var body = new JsonObject { ["sessions"] = new JsonArray([.. sessions.Select(session => (JsonNode)session)]) };
        return Call.Post("v1/recipes/sessions/renew", body) with { Lane = Lane.Renewal };
    }

    /// <summary>Sends a recipe command under this session.</summary>
    public Task<Reply> DoAsync(string recipe, string operation, JsonObject command, CancellationToken cancellation)
    {
        command["session"] = Id;
        var lane = command.ContainsKey("waitMs") ? Lane.LongPoll : Lane.Ordinary;
        var call = Call.Post($"v1/recipes/{recipe}/{operation}", command) with
        {
            Lane = lane,
            EndsWithSession = operation is "acquire" or "take",
        };
        return _nodes.SendAsync(call, cancellation);
    }

    /// <summary>A grant to a lost session may already belong to another client, so it must not reach the caller.</summary>
    public void ThrowIfLost()
    {
        if (Lost.IsCancellationRequested)
            throw NotRenewed(Id);
    }

    /// <summary>Ends the session and releases its grants. Concurrent calls wait for the same request.</summary>
    public ValueTask DisposeAsync() => new(_closed.Value);

    private static NotDoneException NotRenewed(string id) =>
        new($"lock session {id} could not be renewed within its lease; retry, or use a longer lease", mayBeDone: false);

    private static TimeSpan Left(TimeSpan span, long since) =>
        TimeSpan.FromTicks(Math.Max((span - Stopwatch.GetElapsedTime(since)).Ticks, 0));

    /// <summary>Tries one node after another without abandoning earlier attempts, so neither a paused node nor a slow cluster ends it.</summary>
    /// <returns>When the successful attempt was sent, or null if the session has ended or the renewal was cancelled.</returns>
    private static async Task<long?> RenewAsync(NodeRequests nodes, string id, TimeSpan lease, CancellationToken cancellation)
    {
        var interval = lease / AttemptsPerLease;
        if (interval > LongestAttemptInterval)
            interval = LongestAttemptInterval;

        var order = nodes.InPreferredOrder();
        var renewed = new TaskCompletionSource<long?>(TaskCreationOptions.RunContinuationsAsynchronously);
        using var attempts = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        for (var attempt = 1; !renewed.Task.IsCompleted && !cancellation.IsCancellationRequested; attempt++)
        {
            var sent = AttemptAsync(order[(attempt - 1) % order.Count]);
            var pause = Task.Delay(interval, attempts.Token);

            // After a failure the next node is tried at once, unless all have been tried.
            var hasTriedAll = attempt % order.Count == 0;
            if (hasTriedAll)
                await Task.WhenAny(renewed.Task, pause);
            else
                await Task.WhenAny(renewed.Task, pause, sent);
        }

        await attempts.CancelAsync();
        return renewed.Task.IsCompleted ? await renewed.Task : null;

        async Task AttemptAsync(Uri node)
        {
            var sentAt = Stopwatch.GetTimestamp();
            var reply = await nodes.SendOnceAsync(node, Renewal(id), attempts.Token);
            if (reply.IsDone)
                renewed.TrySetResult(reply.Json["lost"] is JsonArray { Count: 0 } ? sentAt : null);
        }
    }

    /// <summary>
    /// Renews the session until it ends. A separate timer signals <c>Lost</c>, so it is on time even if a renewal hangs or the client is
    /// disposed.
    /// </summary>
    private async Task KeepAliveAsync(long openedAt)
    {
        long? renewedAt = openedAt;
        while (renewedAt is { } at)
        {
            _lost.CancelAfter(Left(_lease, at));
            await Task.Delay(Left(_lease / 3, at), _ended.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            renewedAt = await RenewAsync(_nodes, Id, _lease, _ended.Token);
        }

        _lost.CancelAfter(_ended.IsCancellationRequested ? Timeout.InfiniteTimeSpan : TimeSpan.Zero);
    }

    private async Task CloseAsync()
    {
        await _ended.CancelAsync();
        await _renewing;
        try
        {
            var reply = await _nodes.SendAsync(Closing(Id), CancellationToken.None);
            reply.Expect(404, 410);
        }
        catch (Exception e) when (e is NotDoneException or ObjectDisposedException)
        {
            // The cluster is unreachable or the client was disposed first. The session expires with its lease.
        }
        finally
        {
            _ended.Dispose();
            _lost.Dispose();
        }
    }
}
