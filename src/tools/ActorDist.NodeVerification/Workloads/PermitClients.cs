using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Workloads.Locks;

namespace ActorDist.NodeVerification.Workloads;

/// <summary>
/// Checks that valid sessions never hold more permits than exist. In a read-write lock a reader takes one permit and a writer all. An
/// election has one.
/// </summary>
/// <param name="place">The workload's environment.</param>
/// <param name="kind">The recipe's kind: semaphore, rwlock or election.</param>
internal sealed class PermitClients(WorkloadPlace place, string kind) : ISoakWorkload
{
    private const int Clients = 4;
    private const int FewestHolds = 20;
    private const int WaitMs = 2000;
    private static readonly TimeSpan Lease = TimeSpan.FromSeconds(4);
    private static readonly TimeSpan Think = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan HoldTime = TimeSpan.FromMilliseconds(150);
    private readonly RecipeEndpoint[] _endpoints = [.. place.Nodes.Select(node => new RecipeEndpoint(node))];
    private readonly ClientSession[] _sessions = [.. Enumerable.Range(0, Clients).Select(_ => new ClientSession(place.Run, Lease))];
    private readonly int _limit = kind switch { "semaphore" => 3, "rwlock" => Clients, _ => 1 };
    private readonly Lock _lock = new();
    private readonly List<PermitHold> _holds = [];
    private readonly long[] _tokens = new long[Clients];
    private readonly StandingHolder _standing = new(place, $"{kind}/{place.Prefix}-standing");
    private readonly RestoredRecipe _restored = new(place, $"{kind}/{place.Prefix}");
    private volatile bool _isLimitTested;

    /// <inheritdoc/>
    public ClientHistory History { get; } = place.History(Clients);

    /// <inheritdoc/>
    public bool NeedsRelatedOperations => true;

    /// <inheritdoc/>
    public IReadOnlyList<string> Kinds { get; } = ["acquire", "release"];

    private string Key => $"{kind}/{place.Prefix}";

    /// <inheritdoc/>
    public Task RunAsync(CancellationToken stop)
    {
        var competing = (place with { Pace = Pause }).EachAsync(Clients, Think, HoldAsync, stop);
        var standing = _standing.RunAsync(session => Request(session, _limit), stop);
        return Task.WhenAll(competing, standing);
    }

    /// <inheritdoc/>
    public Task<string?> ResumeAsync(RestorePoint point) => _standing.CheckKeptAsync(point);

    /// <inheritdoc/>
    public Task<string?> CheckRestoredAsync(RestorePoint point) =>
        _restored.CheckGrantAsync(_sessions.Select(each => each.Id), _tokens.Max(), session => Request(session, _limit));

    /// <inheritdoc/>
    public IEnumerable<Judgement> Judge()
    {
        PermitHold[] holds;
        lock (_lock)
            holds = [.. _holds.OrderBy(hold => hold.From)];

        var judgement = new PermitJudge(_limit).Judge(holds);
        if (judgement.Verdict != Verdict.Held || MissingEvidence(holds) is not { } missing)
            return [judgement];

        return [judgement with { Verdict = Verdict.Unknown, Reason = UnknownReason.NothingTested, Sentence = $"Undecided: {missing}." }];
    }

    /// <summary>One writer reaches the limit alone, and a few grants may fit the limit by luck.</summary>
    private string? MissingEvidence(PermitHold[] inOrder)
    {
        if (inOrder.Length < FewestHolds)
            return $"only {inOrder.Length} of the required {FewestHolds} grants were made";

        var isShared = inOrder.Zip(inOrder.Skip(1)).Any(pair => pair.Second.From < pair.First.Until);
        if (_limit > 1 && !isShared)
            return "no two clients held permits at the same time";

        return null;
    }

    /// <summary>With a plan's long pauses, the clients could take turns forever, so they hurry until the limit is tested.</summary>
    private TimeSpan Pause(TimeSpan usual)
    {
        var planned = place.Pause(usual);
        if (_isLimitTested || planned <= usual)
            return planned;

        _isLimitTested = Judge().All(judgement => judgement.Reason != UnknownReason.NothingTested);
        return _isLimitTested ? planned : usual;
    }

    private object Request(string? session, int permits) => kind switch
    {
        "semaphore" => new { session, Number = permits, Limit = _limit, WaitMs },
        // 1 asks to write, 0 to read.
        "rwlock" => new { session, Number = permits / _limit, WaitMs },
        _ => new { session, WaitMs },
    };

    private async Task HoldAsync(int client, ClientRandom random)
    {
        var (endpoint, session) = (random.NextOf(_endpoints), _sessions[client]);
        if (!await session.EnsureAsync(endpoint))
            return;
        var permits = kind switch
        {
            "semaphore" => random.Next(1, _limit),
            "rwlock" when random.Next(3) == 0 => _limit,
            _ => 1,
        };
        var isGranted = false;
        var outcome = await History.DoAsync(client, "acquire", Key, permits, async () =>
        {
            var (end, reply) = await endpoint.DoAsync(Key, "acquire", Request(session.Id, permits));
            _tokens[client] = Math.Max(_tokens[client], reply?.Token ?? 0);
            isGranted = reply is { IsOk: true };
            return (end, reply?.Outcome);
        });
        if (!isGranted)
        {
            // The client may hold permits or still be queued for them. Closing the session releases both.
            if (outcome != OperationOutcome.Failed)
                await session.DropAsync(endpoint);
            return;
        }

        var (from, until) = (place.Run.Now, session.ValidUntil);
        await Task.Delay(HoldTime, CancellationToken.None);
        until = Math.Min(until, place.Run.Now);
        lock (_lock)
        {
            if (from < until)
                _holds.Add(new PermitHold(client, permits, from, until));
        }

        var released = await History.DoAsync(client, "release", Key, permits, async () =>
        {
            var (end, reply) = await endpoint.DoAsync(Key, "release", new { Session = session.Id });
            return (end, reply?.Outcome);
        });
        if (released != OperationOutcome.Ok)
            await session.DropAsync(endpoint);
    }
}
