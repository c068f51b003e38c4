using System.Collections.Concurrent;
using System.Diagnostics;
using System.Runtime.CompilerServices;
using ActorDist.Harness.Clients;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;

namespace ActorDist.Harness.Requests;

/// <summary>
/// Sends scaling requests concurrently. Each is retried with the same ID, rotating through the nodes, until it is acknowledged.
/// </summary>
/// <param name="nodes">The nodes to send to.</param>
/// <param name="clock">The run's clock.</param>
internal sealed class RequestFlow(IReadOnlyList<NodeClient> nodes, Stopwatch clock)
{
    private const int Senders = 64;
    private const double GapGrowth = 1.25;
    private static readonly TimeSpan FirstGap = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan AttemptTimeout = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan LongestPause = TimeSpan.FromMilliseconds(500);

    private readonly ConcurrentDictionary<string, Acknowledgement> _acknowledged = new(StringComparer.Ordinal);
    private readonly ConcurrentQueue<string> _wrongAnswers = new();
    private readonly ConcurrentDictionary<string, bool> _givenUp = new(StringComparer.Ordinal);
    private volatile NodeClient[] _targets = [.. nodes];
    private int _turn;
    private int _retries;
    private int _failed;

    /// <summary>The timeout of each retry. If it is shorter than the cluster's latency, retries pile up and add load.</summary>
    public TimeSpan RetryTimeout { get; init; } = AttemptTimeout;

    /// <summary>How long a request is retried.</summary>
    public TimeSpan GiveUpAfter { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>Chooses the requests that are given up if their first attempt has certainly failed.</summary>
    public Predicate<ScalingRequest>? GivesUpAtFailure { get; init; }

    /// <summary>How many were given up for that reason.</summary>
    public int GivenUp => _givenUp.Count;

    /// <summary>Called after each attempt, with the node that it went to and its duration.</summary>
    public Action<ScalingRequest, NodeClient, SubmitReply, TimeSpan>? Attempted { get; init; }

    /// <summary>Checks the effect of each request. Null if the requests are only load.</summary>
    public Auditor? Auditor { get; init; }

    /// <summary>The acknowledgements so far, by request ID.</summary>
    public IReadOnlyDictionary<string, Acknowledgement> Acknowledged => _acknowledged;

    /// <summary>Rejections of valid requests, and replies that belong to a different request.</summary>
    public IReadOnlyCollection<string> WrongAnswers => _wrongAnswers;

    /// <summary>How often a request had to be sent again.</summary>
    public int Retries => _retries;

    /// <summary>The number of attempts that failed definitely and were retried.</summary>
    public int Failed => _failed;

    /// <summary>Whether a request was given up at its first failure.</summary>
    public bool IsGivenUp(ScalingRequest request) => _givenUp.ContainsKey(request.RequestId);

    /// <summary>Adds a target node.</summary>
    public void Use(NodeClient joined) => _targets = [.. _targets, joined];

    /// <summary>Replaces the nodes to send to.</summary>
    public void UseOnly(IEnumerable<NodeClient> targets) => _targets = [.. targets];

    /// <summary>Drops an acknowledgement, so that an endless run needs bounded memory. Returns false if there was none.</summary>
    public bool Forget(string requestId) => _acknowledged.TryRemove(requestId, out _);

    /// <summary>Removes a target node.</summary>
    public void Avoid(NodeClient dead) => _targets = [.. _targets.Where(target => target != dead)];

    /// <summary>Sends requests and ends when each was acknowledged, refused or given up.</summary>
    public Task SendAsync(IAsyncEnumerable<ScalingRequest> requests, CancellationToken cancellation) =>
        Parallel.ForEachAsync(
            requests,
            new ParallelOptions { MaxDegreeOfParallelism = Senders, CancellationToken = cancellation },
            async (request, token) => await SendAsync(request, token));

    /// <summary>Sends one request until it is acknowledged, refused or given up.</summary>
    public Task SendAsync(ScalingRequest request, CancellationToken cancellation)
    {
        // The read starts at the node that answered, which is the least likely to be partitioned.
        NodeClient? last = null;
        return Auditor?.SendAsync(request, AttemptAsync, () => Interlocked.Exchange(ref last, null) ?? NextTarget(), cancellation)
            ?? AttemptAsync();

        Task<OperationOutcome> AttemptAsync() => SendUntilAnsweredAsync(request, () => last = NextTarget(), cancellation);
    }

    /// <summary>
    /// Yields requests at intervals, or without delay once <paramref name="hurry"/> completes. The first intervals are shorter, so that
    /// some requests hit even a sub-second outage at the start.
    /// </summary>
    public static async IAsyncEnumerable<ScalingRequest> PacedAsync(
        IEnumerable<ScalingRequest> requests, TimeSpan gap, Task hurry, [EnumeratorCancellation] CancellationToken cancellation)
    {
        var next = FirstGap;
        foreach (var request in requests)
        {
            yield return request;
            next = next < gap / GapGrowth ? next * GapGrowth : gap;
            if (!hurry.IsCompleted)
            {
                await Task.WhenAny(hurry, Task.Delay(next, cancellation));
                cancellation.ThrowIfCancellationRequested();
            }
        }
    }

    /// <summary>Resubmits an acknowledged request until it is executed or rejected. Returns null on timeout.</summary>
    public async Task<SubmitReply?> RepeatAsync(ScalingRequest request, CancellationToken cancellation)
    {
        SubmitReply? answer = null;
        await Polling.UntilAsync(
            async token =>
            {
                var reply = await NextTarget().SubmitAsync(request, AttemptTimeout, token);
                answer = reply.Outcome is SubmitOutcome.Executed or SubmitOutcome.Refused ? reply : null;
                return answer is not null;
            },
            GiveUpAfter,
            LongestPause,
            cancellation);
        return answer;
    }

    private async Task<OperationOutcome> SendUntilAnsweredAsync(ScalingRequest request, Func<NodeClient> nextNode, CancellationToken cancellation)
    {
        var firstSentAt = clock.Elapsed;
        var (pause, notDone) = (FirstPause, OperationOutcome.Failed);
        for (var timeout = AttemptTimeout; ; timeout = RetryTimeout)
        {
            var (sentAt, node) = (clock.Elapsed, nextNode());
            var reply = await node.SubmitAsync(request, timeout, cancellation);
            Attempted?.Invoke(request, node, reply, clock.Elapsed - sentAt);
            if (reply.Outcome == SubmitOutcome.Unknown)
                notDone = OperationOutcome.Unknown;
            switch (reply.Outcome)
            {
                case SubmitOutcome.Executed:
                    Accept(request, reply, sentAt);
                    return OperationOutcome.Ok;
                case SubmitOutcome.Refused:
                    _wrongAnswers.Enqueue($"{request.RequestId} was refused: {reply.Error}");
                    return OperationOutcome.Failed;
                case SubmitOutcome.Failed when notDone == OperationOutcome.Failed && GivesUpAtFailure?.Invoke(request) == true:
                    _givenUp[request.RequestId] = true;
                    return OperationOutcome.Failed;
                case SubmitOutcome.Failed or SubmitOutcome.Unknown when clock.Elapsed - firstSentAt >= GiveUpAfter:
                    return notDone;
            }

            Interlocked.Increment(ref _retries);
            if (reply.Outcome == SubmitOutcome.Failed)
                Interlocked.Increment(ref _failed);
            await Task.Delay(pause, cancellation);
            pause = pause + pause < LongestPause ? pause + pause : LongestPause;
        }
    }

    private void Accept(ScalingRequest request, SubmitReply reply, TimeSpan sentAt)
    {
        if (reply.Effect != request)
        {
            _wrongAnswers.Enqueue($"{request.RequestId} returned the result of a different request: {reply.Effect}");
            return;
        }

        _acknowledged[request.RequestId] = new Acknowledgement(reply.Owner ?? "", sentAt, clock.Elapsed);
    }

    /// <summary>The next node in turn.</summary>
    public NodeClient NextTarget()
    {
        var targets = _targets;
        return targets[(int)((uint)Interlocked.Increment(ref _turn) % targets.Length)];
    }
}

/// <summary>A node's confirmation that a request was executed.</summary>
/// <param name="By">The node that owned the ID.</param>
/// <param name="SentAt">When the successful attempt was sent.</param>
/// <param name="At">When the reply arrived.</param>
internal sealed record Acknowledgement(string By, TimeSpan SentAt, TimeSpan At);
