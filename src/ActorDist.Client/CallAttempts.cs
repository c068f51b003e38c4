using System.Diagnostics;

namespace ActorDist.Client;

/// <summary>
/// The attempts of one call. A failed attempt is retried as the <see cref="RetryPolicy"/> decides. An attempt on a sick node is hedged: it
/// stays outstanding while the next one runs, and the first definite response ends the call.
/// </summary>
/// <param name="call">The call.</param>
/// <param name="key">Its idempotency key, or null.</param>
/// <param name="began">The timestamp from which the patience is counted.</param>
/// <param name="client">The client's shared parts.</param>
/// <param name="cancellation">Ends the call.</param>
internal sealed class CallAttempts(Call call, CallKey? key, long began, CallAttempts.Parts client, CancellationToken cancellation)
    : IDisposable
{
    private const string HedgeHeader = "Hedged-Attempt";

    private readonly RetryPolicy _policy = new(call.Repetition, client.Patience, Random.Shared);
    private readonly CancellationTokenSource _ended = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
    private readonly List<Attempt> _outstanding = [];
    private Attempt? _newest;

    /// <summary>Completes when the pause before a retry has passed, or when the newest attempt's node has been probed.</summary>
    private Task? _wake;

    /// <summary>The planned retry, or null while the newest attempt runs.</summary>
    private RetryPolicy.Retry? _retry;

    /// <summary>Whether a proxy may have sent an attempt twice, and returned only the failure of the second copy.</summary>
    private bool _mayHaveBeenCopied;

    /// <summary>The reply that made the call give up, or null.</summary>
    public Reply? LastFailure { get; private set; }

    /// <summary>
    /// Whether the program's retry must reuse the key although no attempt is in doubt. A proxy that does not name itself can send
    /// two copies of an attempt too.
    /// </summary>
    public bool MustKeepKey { get; private set; }

    private TimeSpan Elapsed => Stopwatch.GetElapsedTime(began);

    /// <summary>An attempt without a reply may still take effect.</summary>
    private bool MayBeDone => _policy.MayBeDone || _mayHaveBeenCopied || (_outstanding.Count > 0 && _policy.IsWrite);

    /// <inheritdoc cref="RetryPolicy.AssumeMayBeDone"/>
    public void AssumeMayBeDone() => _policy.AssumeMayBeDone();

    /// <param name="owner">The node that a hint names, or null to start at the preferred node.</param>
    /// <exception cref="NotDoneException">No node gave a definite response in time.</exception>
    public async Task<Reply> RunAsync(Uri? owner)
    {
        client.Hedges.CountCall();
        Start(owner ?? client.Nodes.Preferred, followsHint: owner is not null);
        while (true)
        {
            var attempt = await NextReplyAsync();
            var reply = await attempt.Reply;
            if (!EndsCall(attempt, reply))
            {
                PlanRetry(attempt, reply);
                continue;
            }

            // Other operations stay on their node, because local CRDT reads depend on it.
            if (!attempt.FollowsHint)
                client.Nodes.Prefer(attempt.Node);

            return reply;
        }
    }

    /// <summary>Cancels the attempts that have lost.</summary>
    public void Dispose()
    {
        _ended.Cancel();
        _ended.Dispose();
    }

    private void Start(Uri node, bool followsHint)
    {
        var request = key?.AddTo(call, client.Keys.Clock) ?? call;
        if (_outstanding.Count > 0)
            request = request.WithHeader(HedgeHeader, "true");

        _newest = new Attempt(node, client.SendAsync(node, request, _ended.Token), followsHint);
        _outstanding.Add(_newest);
        _retry = null;

        // A healthy node holds a long poll too, and a local call means this node only.
        var expectsPromptAnswer = call.Lane != Lane.LongPoll || call.AwaitsGrant;
        var isWatched = expectsPromptAnswer && !call.IsLocal && client.Nodes.HasChoice;
        _wake = isWatched ? client.Probes.CheckIfLateAsync(node, _newest.Reply) : null;
    }

    /// <summary>Starts the attempts that fall due, until one has ended.</summary>
    private async Task<Attempt> NextReplyAsync()
    {
        while (true)
        {
            IEnumerable<Task> replies = _outstanding.Select(attempt => attempt.Reply);
            await Task.WhenAny(_wake is null ? replies : replies.Append(_wake));
            if (_outstanding.Find(attempt => attempt.Reply.IsCompleted) is { } ended)
            {
                _outstanding.Remove(ended);
                return ended;
            }

            cancellation.ThrowIfCancellationRequested();
            if (_retry is not null)
                Start(_retry.Node, followsHint: false);
            else
                HedgeOrWatch(_newest!);
        }
    }

    private void HedgeOrWatch(Attempt late)
    {
        var needsHedge = call.MayOverlap && client.Nodes.IsAvoided(late.Node);
        var healthy = IdleNodes().Where(node => !client.Nodes.IsAvoided(node));
        if (needsHedge && _policy.HedgeAmong(healthy, Elapsed) is { } next && client.Hedges.TryTake())
        {
            Start(next, followsHint: false);
            return;
        }

        _wake = client.Probes.CheckAgainAsync(late.Node, late.Reply);
    }

    private bool EndsCall(Attempt attempt, Reply reply)
    {
        if (reply.Outcome != Outcome.Decided)
            return false;

        // These rejections say nothing about an earlier attempt.
        var isFromProxy = reply.ClusterId is null;
        var isAboutThisAttempt = reply.Status == 401 || isFromProxy;
        if (MayBeDone && isAboutThisAttempt)
            return false;

        // An address that gives no hint may be wrong, so the preferred node must confirm its rejection.
        var isUnconfirmed = attempt.FollowsHint && !reply.IsDone && !reply.Headers.ContainsKey(ShardOwners.Header);
        return !isUnconfirmed;
    }

    /// <exception cref="NotDoneException">The policy gives up, and no attempt is outstanding.</exception>
    private void PlanRetry(Attempt failed, Reply reply)
    {
        var hasExpiredKey = reply.Failure == Failure.Transient && key?.IsExpiredIn(reply) == true;
        var failure = hasExpiredKey ? Failure.Permanent : reply.Failure;
        if (key is not null && reply.Silence is null)
            MustKeepKey = !hasExpiredKey;

        // A proxy can also send its own error page after it has forwarded the write.
        if (reply.IsForeign && _policy.IsWrite)
            _policy.AssumeMayBeDone();

        // HTTP lets a proxy resend every method but POST.
        if (reply.IsRelayed && _policy.IsWrite && call.Method != HttpMethod.Post)
            _mayHaveBeenCopied = true;

        // The node may be silent or in a minority. This call may end before it finds a better one, so the next call continues the search.
        if (failure != Failure.Permanent)
            client.Nodes.Leave(failed.Node);

        client.Probes.CheckUnused();
        var retry = _policy.After(failed.Node, failure, reply.RetryAfter, Elapsed, IdleNodes(), client.Nodes.IsAvoided);
        var hasSuccessor = _retry is not null || _outstanding.Contains(_newest!);
        if (hasSuccessor)
            return;

        if (retry is null && _outstanding.Count == 0)
        {
            LastFailure = reply;
            throw new NotDoneException($"{failed.Node.Authority}: {reply.Error}", MayBeDone);
        }

        _retry = retry;
        _wake = retry is null ? null : Task.Delay(retry.Pause, _ended.Token);
    }

    private IEnumerable<Uri> IdleNodes() => client.Nodes.InPreferredOrder.Except(_outstanding.Select(attempt => attempt.Node));

    /// <summary>The parts of a client that all its calls share.</summary>
    public sealed record Parts(
        TimeSpan Patience,
        KnownNodes Nodes,
        NodeProbes Probes,
        GeneratedKeys Keys,
        HedgeBudget Hedges,
        Func<Uri, Call, CancellationToken, Task<Reply>> SendAsync);

    private sealed record Attempt(Uri Node, Task<Reply> Reply, bool FollowsHint);
}
