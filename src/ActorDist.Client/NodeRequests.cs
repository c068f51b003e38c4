using System.Diagnostics;
using System.Net.ServerSentEvents;
using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;

namespace ActorDist.Client;

/// <summary>Sends calls and opens streams, and learns about the cluster from their replies.</summary>
internal sealed class NodeRequests : IDisposable
{
    private const long LongestPollMilliseconds = 5000;

    private static readonly TimeSpan MemberListTimeout = TimeSpan.FromSeconds(1);

    private readonly ClientOptions _options;
    private readonly KnownNodes _nodes;
    private readonly Attempts _attempts;
    private readonly ShardOwners _owners;
    private readonly GeneratedKeys _keys = new();
    private readonly NodeProbes _probes;
    private readonly CallAttempts.Parts _shared;

    public NodeRequests(ClientOptions options)
    {
        if (options.Nodes.Count == 0)
            throw new ArgumentException("A client needs the address of at least one node.", nameof(options));

        foreach (var node in options.Nodes)
            TokenExposure.Check(options, node);

        _options = options;
        _nodes = new KnownNodes(options.Nodes, hasToken: options.Token is not null);
        _attempts = new Attempts(options, _nodes);
        _owners = new ShardOwners(options.Nodes);
        _probes = new NodeProbes(_attempts, _nodes);
        _shared = new CallAttempts.Parts(options.Patience, _nodes, _probes, _keys, new HedgeBudget(), AttemptAsync);
    }

    /// <summary>How long a node may hold a long poll, so that it answers well within the request timeout.</summary>
    public long LongPollMilliseconds => _options.Timeout > TimeSpan.Zero
        ? (long)Math.Clamp(_options.Timeout.TotalMilliseconds / 2, 1, LongestPollMilliseconds)
        : LongestPollMilliseconds;

    /// <summary>The known nodes, starting with the preferred one.</summary>
    public IReadOnlyList<Uri> InPreferredOrder() => _nodes.InPreferredOrder;

    /// <summary>Sends one attempt without an idempotency key. Leases use it to ask several nodes at once.</summary>
    public async Task<Reply> SendOnceAsync(Uri node, Call call, CancellationToken cancellation)
    {
        Routes.CheckLength(call.Route);
        _probes.CheckUnused();
        var attempt = _attempts.SendAsync(node, call, _options.Timeout, cancellation);
        if (_nodes.HasChoice)
            await _probes.CheckIfLateAsync(node, attempt);

        var reply = await attempt;
        _probes.Learn(node, call, reply);
        if (reply.IsDone)
        {
            _nodes.Prefer(node);
            await RefreshMembersAsync(node, call.Lane, cancellation);
        }

        return reply;
    }

    /// <summary>Sends a call until a node gives a definite response.</summary>
    /// <exception cref="NotDoneException">None did in time.</exception>
    public async Task<Reply> SendAsync(Call call, CancellationToken cancellation)
    {
        Routes.CheckLength(call.Route);
        _probes.CheckUnused();
        var began = Stopwatch.GetTimestamp();
        var earlier = UnsettledWrite.RepeatedBy(call);
        var isKeyed = call.Repetition == Repetition.Named;
        if (isKeyed && _keys.MustAsk(_options.Patience))
            await AskForEpochAsync(call, began, cancellation);

        using var key = isKeyed ? KeyFor(call, earlier) : null;
        using var attempts = new CallAttempts(call, key, began, _shared, cancellation);
        if (earlier is not null)
            attempts.AssumeMayBeDone();

        try
        {
            return await attempts.RunAsync(OwnerToTry(call));
        }
        catch (NotDoneException failure) when ((failure.MayBeDone || attempts.MustKeepKey) && !call.EndsWithSession)
        {
            throw new NotDoneException(failure.Reason, failure.MayBeDone) { Write = new UnsettledWrite(call, key) };
        }
    }

    /// <summary>Streams server-sent events. If the connection ends, the stream resumes on the next node after the last event.</summary>
    /// <param name="route">The path, relative to a node's address.</param>
    /// <param name="after">The event ID to resume after, or null to start at the beginning.</param>
    /// <param name="cancellation">Stops the stream.</param>
    /// <exception cref="RefusedException">The node rejected the request.</exception>
    /// <exception cref="NotDoneException">No node responds.</exception>
    public async IAsyncEnumerable<SseItem<string>> StreamAsync(
        string route, string? after, [EnumeratorCancellation] CancellationToken cancellation)
    {
        var call = Call.Get(route).WithHeader("Accept", "text/event-stream") with { Lane = Lane.LongPoll };
        var position = after;
        while (true)
        {
            var opened = await OpenStreamAsync(call.WithHeader("Last-Event-ID", position), cancellation);
            using (opened.Response)
            {
                await RefreshMembersAsync(opened.Node, call.Lane, cancellation);
                var body = new IdleTimeoutStream(await opened.Response.Content.ReadAsStreamAsync(cancellation));
                await foreach (var item in SseParser.Create(body).EnumerateAsync(cancellation))
                {
                    // Only complete events advance the position, so a truncated one is fetched again.
                    position = item.EventId ?? position;
                    yield return item;
                }
            }

            _nodes.Leave(opened.Node);
            await Task.Delay(RetrySchedule.FirstPause, cancellation);
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _attempts.Dispose();

    private CallKey KeyFor(Call call, UnsettledWrite? earlier) => earlier?.Key ?? new CallKey(_keys, _options.Patience, call);

    /// <exception cref="NotDoneException">No node answers, so the write was not sent.</exception>
    private async Task AskForEpochAsync(Call write, long began, CancellationToken cancellation)
    {
        using var attempts = new CallAttempts(GeneratedKeys.QuestionBefore(write), key: null, began, _shared, cancellation);
        try
        {
            await attempts.RunAsync(owner: null);
        }
        catch (NotDoneException) when (attempts.LastFailure is { IsForeign: true })
        {
            // A proxy may forward only the data routes. The write takes a key without an epoch, and its reply brings one.
        }
    }

    private async Task<(Uri Node, HttpResponseMessage Response)> OpenStreamAsync(Call call, CancellationToken cancellation)
    {
        var began = Stopwatch.GetTimestamp();
        var policy = new RetryPolicy(call.Repetition, _options.Patience, Random.Shared);
        var node = _nodes.Preferred;
        while (true)
        {
            var opened = await OpenOnceAsync(node, call, cancellation);
            if (opened.Reply is not { } reply)
                return (node, opened.Stream!);

            if (reply.Outcome == Outcome.Decided)
                throw new RefusedException(reply.Status, reply.Error);

            node = await WaitToReopenAsync(policy, node, reply, began, cancellation);
        }
    }

    private async Task<(HttpResponseMessage? Stream, Reply? Reply)> OpenOnceAsync(Uri node, Call call, CancellationToken cancellation)
    {
        var sentAt = Stopwatch.GetTimestamp();
        try
        {
            return await _attempts.OpenAsync(node, call, cancellation);
        }
        catch (OperationCanceledException)
        {
            _nodes.CancelledAfter(node, Stopwatch.GetElapsedTime(sentAt));
            throw;
        }
    }

    /// <summary>Sends one attempt, and learns from its reply about the members, the shard owners and the key epoch.</summary>
    private async Task<Reply> AttemptAsync(Uri node, Call call, CancellationToken cancellation)
    {
        var sentAt = Stopwatch.GetTimestamp();
        Reply reply;
        try
        {
            reply = await _attempts.SendAsync(node, call, _options.Timeout, cancellation);
        }
        catch (OperationCanceledException)
        {
            var mayHold = TimeSpan.FromMilliseconds(call.Lane == Lane.LongPoll ? LongPollMilliseconds : 0);
            var overdue = Stopwatch.GetElapsedTime(sentAt) - mayHold;
            _nodes.CancelledAfter(node, overdue);

            // A healthy node also holds a long poll until the caller cancels it, so only a probe reveals a silent one.
            if (overdue < TimeSpan.Zero && _nodes.HasChoice)
                _ = _probes.CheckAsync(node);

            LearnOwner(node, call, hint: null);
            throw;
        }

        _probes.Learn(node, call, reply);
        LearnOwner(node, call, reply.Headers.GetValueOrDefault(ShardOwners.Header));
        _keys.Learn(call, reply, sentAt);

        // A program may only ever get "not found". The cluster ID shows that such an answer came from a node.
        if (reply.ClusterId is not null && reply.Outcome == Outcome.Decided)
            await RefreshMembersAsync(node, call.Lane, cancellation);

        return reply;
    }

    /// <returns>The node for the next attempt, once that is due.</returns>
    /// <exception cref="NotDoneException">The policy gives up.</exception>
    private async Task<Uri> WaitToReopenAsync(RetryPolicy policy, Uri node, Reply reply, long began, CancellationToken cancellation)
    {
        if (reply.Failure != Failure.Permanent)
            _nodes.Leave(node);

        _probes.CheckUnused();
        var elapsed = Stopwatch.GetElapsedTime(began);
        var retry = policy.After(node, reply.Failure, reply.RetryAfter, elapsed, _nodes.InPreferredOrder, _nodes.IsAvoided);
        if (retry is not null)
        {
            await Task.Delay(retry.Pause, cancellation);
            return retry.Node;
        }

        throw new NotDoneException($"{node.Authority}: {reply.Error}", policy.MayBeDone);
    }

    /// <summary>Periodically fetches the member list from a node that has just responded. If that fails, the old list stays.</summary>
    private async Task RefreshMembersAsync(Uri node, Lane lane, CancellationToken cancellation)
    {
        if (!_options.DiscoversMembers || !_nodes.TakeDueRefresh(Environment.TickCount64))
            return;

        var call = Call.Get(MemberList.Route) with { Lane = lane };
        var reply = await _attempts.SendAsync(node, call, MemberListTimeout, cancellation);
        if (reply.Json["members"] is not JsonArray)
            return;

        _nodes.LearnMembers(new MemberList(node, reply.Json));
        _probes.CheckUnused();
    }

    /// <summary>Null if the preferred node is as good, or if a silent owner would leave no time for a second attempt.</summary>
    private Uri? OwnerToTry(Call call)
    {
        var hasTimeForTwoAttempts = _options.Timeout > TimeSpan.Zero && _options.Patience / 2 >= _options.Timeout;
        if (call.RequestId is null || !hasTimeForTwoAttempts)
            return null;

        if (_owners.Choose(call.RequestId) is { } owner)
            return owner == _nodes.Preferred || _nodes.IsAvoided(owner) ? null : owner;

        foreach (var node in _owners.TakeDueProbes(Environment.TickCount64))
            _ = AskForNameAsync(node);

        return null;
    }

    private void LearnOwner(Uri node, Call call, string? hint)
    {
        if (call.RequestId is { } requestId)
            _owners.Learn(node, requestId, hint);
    }

    /// <summary>Asks an address for its node's name. No request waits for this, because the address may be silent.</summary>
    private async Task AskForNameAsync(Uri node)
    {
        var reply = await _attempts.SendAsync(node, Call.Get(MemberList.Route), ShardOwners.ProbeInterval, CancellationToken.None);
        if (new MemberList(node, reply.Json).SourceName is { } name)
            _owners.LearnName(node, name);
    }
}
