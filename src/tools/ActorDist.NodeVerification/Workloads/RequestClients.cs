using System.Collections.Concurrent;
using System.Diagnostics;
using System.Runtime.CompilerServices;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Requests;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;

namespace ActorDist.NodeVerification.Workloads;

/// <summary>
/// Scaling requests, each sent under its ID to one node after another until it is acknowledged: the <see cref="Auditor"/> checks
/// that each changes its group once.
/// </summary>
internal sealed class RequestClients : ISoakWorkload
{
    private const string Submit = "submit";
    private const int Groups = 6;

    /// <summary>The number of virtual clients to which the history assigns concurrent requests.</summary>
    private const int Lanes = 64;

    /// <summary>
    /// Sending slows down above this many open requests. A fixed rate would queue for seconds on throttled links and expire other
    /// workloads' leases.
    /// </summary>
    private const double UsuallyOpen = 2;

    private static readonly TimeSpan Gap = TimeSpan.FromMilliseconds(80);

    /// <summary>
    /// The gap between requests in a simulated burst. It is long, because a request takes about ten times the CPU time of another
    /// operation.
    /// </summary>
    private static readonly TimeSpan PacedGap = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(7);
    private readonly WorkloadPlace _place;
    private readonly Auditor _auditor = new();
    private readonly RequestFlow _flow;
    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private readonly long _clockStarted;
    private readonly ConcurrentQueue<(ScalingRequest Request, TimeSpan At)> _sent = new();
    private bool _isRead;
    private string? _wrongTotals;

    public RequestClients(WorkloadPlace place)
    {
        (_place, _clockStarted) = (place, place.Run.Now);
        _flow = new RequestFlow([.. place.Nodes.Select(node => node.Client)], _clock)
        {
            RetryTimeout = Patience,
            Auditor = _auditor,

            // A successful retry would explain an effect that the failure denied. The IDs end in a rising number.
            GivesUpAtFailure = request => request.RequestId[^1] is '0' or '3' or '7',
        };
        History = place.History(Lanes);
    }

    /// <inheritdoc/>
    public ClientHistory History { get; }

    /// <inheritdoc/>
    public IReadOnlyList<string> Kinds { get; } = [Submit];

    /// <inheritdoc/>
    public long Answered => _flow.Acknowledged.Count;

    /// <summary>A request that was given up is never resent, so it must have no effect after a restore either.</summary>
    private IEnumerable<IGrouping<string, (ScalingRequest Request, TimeSpan At)>> SentByGroup =>
        _sent.Where(each => !_flow.IsGivenUp(each.Request)).GroupBy(each => each.Request.GroupId, StringComparer.Ordinal);

    private NodeClient Node => _place.Nodes[0].Client;

    /// <inheritdoc/>
    public long AnsweredOf(string kind) => Answered;

    /// <inheritdoc/>
    public async Task RunAsync(CancellationToken stop)
    {
        await _flow.SendAsync(PacedAsync(stop), CancellationToken.None);
        History.Add(Operations());
    }

    /// <inheritdoc/>
    public async Task FinishAsync(CancellationToken cancellation)
    {
        await _auditor.FinishAsync(_place.Nodes, _place.Cloud, cancellation);
        var open = SentByGroup.SelectMany(sent => sent, (_, each) => each.Request)
            .Where(request => !_flow.Acknowledged.ContainsKey(request.RequestId));
        _wrongTotals = await new TotalsAudit(_auditor.Audit.Groups(), [.. open]).RunAsync(Node, cancellation);
        _isRead = true;
    }

    /// <summary>Checks the restored sizes, resends every request, and checks that each has applied once.</summary>
    public Task<string?> ResumeAsync(RestorePoint point) => SentByGroup.FirstViolationAsync(async sent =>
    {
        var least = sent.Select(each => each.Request).Where(IsKept).Sum(request => request.Change);
        var most = sent.Where(each => At(each.At) <= point.Ended).Sum(each => each.Request.Change);
        var total = sent.Sum(each => each.Request.Change);
        return RestorePoint.Outside($"the size of {sent.Key}", await SizeAsync(), least, most)
            ?? await sent.FirstViolationAsync(each => WorkloadPlace.EventuallyAsync(() => ResendAsync(each.Request)))
            ?? (await SizeAsync() is var size && size != total ? $"the resent requests left {sent.Key} at {size}, not {total}" : null);

        bool IsKept(ScalingRequest request) => _flow.Acknowledged.TryGetValue(request.RequestId, out var ack) && At(ack.At) < point.Began;

        async Task<int> SizeAsync() => (await Node.GroupAsync(sent.Key, CancellationToken.None))?.State.DesiredCapacity ?? 0;
    });

    /// <inheritdoc/>
    public async Task<string?> CheckRestoredAsync(RestorePoint point)
    {
        var wrongSize = await SentByGroup.FirstViolationAsync(
            sent => WorkloadPlace.EventuallyAsync(() => CompareAsync(sent.Key, sent.Sum(each => each.Request.Change))));
        return wrongSize ?? await new TotalsAudit(_auditor.Audit.Groups(), open: []).RunAsync(Node, CancellationToken.None);
    }

    /// <inheritdoc/>
    public IEnumerable<Judgement> Judge()
    {
        if (!_isRead)
            _auditor.Audit.Missed("The final sizes of the groups were not read.");
        yield return _auditor.Audit.Result().Judgement;

        var size = new HistorySize(_sent.Count, _sent.Count - _flow.Acknowledged.Count);
        yield return _flow.WrongAnswers.FirstOrDefault() is { } wrong
            ? Judgement.Violated("same-answer", "wrong-answer", $"A node gave an impossible reply: {wrong}.", [], size)
            : Judgement.Held("same-answer", "Every answer was about the request that was sent.", size);
        yield return JudgeTotals(size);
    }

    private Judgement JudgeTotals(HistorySize size)
    {
        if (!_isRead)
            return Judgement.Undecided("totals", UnknownReason.NothingTested, "The totals of the groups were not read.", size);
        return _wrongTotals is null
            ? Judgement.Held("totals", "Each group's totals equal the sum of its requests' records.", size)
            : Judgement.Violated("totals", "wrong-totals", _wrongTotals, [], size);
    }

    /// <summary>
    /// Converts the requests to history operations. An acknowledged one begins with the attempt that was answered, and is assigned to the
    /// first virtual client that was free then.
    /// </summary>
    private IEnumerable<ClientOperation> Operations()
    {
        var (freeAt, unanswered) = (new long[Lanes], Lanes);
        var answers = _sent.Select(each => (each.Request, each.At, Answer: _flow.Acknowledged.GetValueOrDefault(each.Request.RequestId)));
        foreach (var (request, queued, answer) in answers.OrderBy(each => each.Answer?.SentAt ?? each.At))
        {
            var call = At(answer?.SentAt ?? queued);
            var lane = answer is null ? unanswered++ : Math.Max(0, Array.FindIndex(freeAt, time => time <= call));
            var operation = new ClientOperation(lane, Submit, request.GroupId, $"{request.RequestId} {request.Change:+0;-0}", call);
            yield return answer is null
                ? operation with { Outcome = OperationOutcome.Unknown }
                : operation with { Return = freeAt[lane] = At(answer.At), Output = answer.By, Outcome = OperationOutcome.Ok };
        }
    }

    private long At(TimeSpan time) => _clockStarted + (long)time.TotalNanoseconds;

    private async Task<string?> ResendAsync(ScalingRequest request) =>
        await Node.SubmitAsync(request, Patience, CancellationToken.None) is { Outcome: not SubmitOutcome.Executed } reply
            ? $"the resent request {request.RequestId} is not executed: {reply.Error}"
            : null;

    private async Task<string?> CompareAsync(string name, int size)
    {
        if (await Node.GroupAsync(name, CancellationToken.None) is not (var key, var state))
            return $"{name} does not exist after its requests were resent";
        var ledger = await _place.Cloud!.Client.LedgerAsync(key, CancellationToken.None);
        var (created, deleted) =
            (ledger.Count(entry => entry.Action is "created" or "adopted"), ledger.Count(entry => entry.Action is "deleted"));
        return (state.DesiredCapacity, state.ActiveCapacity, created, deleted) == (size, size, size, 0)
            ? null
            : $"the requests for {name} add up to {size}, but it has {state.ActiveCapacity} of {state.DesiredCapacity} servers. "
                + $"The cloud created or moved {created} and deleted {deleted}";
    }

    private async IAsyncEnumerable<ScalingRequest> PacedAsync(
        CancellationToken stop, [EnumeratorCancellation] CancellationToken cancellation = default)
    {
        while (!stop.IsCancellationRequested)
        {
            var request = Workload.Audited(_place.Seed, Groups, _sent.Count);
            _sent.Enqueue((request, _clock.Elapsed));
            yield return request;
            var open = _sent.Count - Answered - _flow.GivenUp;
            await Task.Delay(_place.Pause((_place.Pace is null ? Gap : PacedGap) * Math.Max(1, open / UsuallyOpen)), cancellation);
        }
    }
}
