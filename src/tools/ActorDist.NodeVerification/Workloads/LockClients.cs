using System.Net;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Workloads.Locks;

namespace ActorDist.NodeVerification.Workloads;

/// <summary>
/// Tests a lock with a fenced resource. Holders write with their token, sometimes also after releasing. No two valid sessions may hold the
/// lock, and the resource must reject stale tokens.
/// </summary>
internal sealed class LockClients(WorkloadPlace place) : ISoakWorkload
{
    private const int Clients = 4;
    private const int WaitMs = 2000;
    private static readonly TimeSpan Lease = TimeSpan.FromSeconds(4);
    private static readonly TimeSpan Think = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan HoldTime = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan Late = TimeSpan.FromMilliseconds(600);
    private readonly RecipeEndpoint[] _apis = [.. place.Nodes.Select(node => new RecipeEndpoint(node))];
    private readonly ClientSession[] _sessions = [.. Enumerable.Range(0, Clients).Select(_ => new ClientSession(place.Run, Lease))];
    private readonly Lock _lock = new();
    private readonly List<LockHold> _holds = [];
    private readonly StandingHolder _standing = new(place, $"lock/{place.Prefix}-standing");
    private readonly RestoredRecipe _restored = new(place, $"lock/{place.Prefix}");

    /// <inheritdoc/>
    public ClientHistory History { get; } = place.History(Clients);

    /// <inheritdoc/>
    public bool NeedsRelatedOperations => true;

    /// <inheritdoc/>
    public IReadOnlyList<string> Kinds { get; } = ["acquire", "put", "release"];

    /// <inheritdoc/>
    public Task RunAsync(CancellationToken stop) =>
        Task.WhenAll(place.EachAsync(Clients, Think, HoldAsync, stop), _standing.RunAsync(session => new { session }, stop));

    /// <inheritdoc/>
    public Task<string?> ResumeAsync(RestorePoint point) => _standing.CheckKeptAsync(point);

    /// <summary>The resource must have the highest token that it had accepted at the backup, and the lock's tokens must rise.</summary>
    public async Task<string?> CheckRestoredAsync(RestorePoint point)
    {
        var puts = History.Operations.Where(each => each.Function is "put").ToList();
        var (least, most) = (Top(Writes().Where(each => each.Return < point.Began)), Top(puts.Where(each => each.Call <= point.Ended)));
        var fence = (await new RestoredRecipe(place, $"fenced/{place.Prefix}").ReadAsync()).GetProperty("token").GetInt64();
        return RestorePoint.Outside("the token of the fenced value", fence, least, most)
            ?? await _restored.CheckGrantAsync(_sessions.Select(each => each.Id), Top(puts), session => new { session });

        static long Top(IEnumerable<ClientOperation> writes) => writes.Max(each => (long?)each.Input) ?? 0;
    }

    /// <inheritdoc/>
    public IEnumerable<Judgement> Judge()
    {
        List<LockHold> holds;
        lock (_lock)
            holds = [.. _holds];
        return [LockJudge.Exclusion(holds), LockJudge.Fencing(InOrder(Writes()))];
    }

    private async Task HoldAsync(int client, ClientRandom random)
    {
        var api = random.NextOf(_apis);
        var session = _sessions[client];
        if (!await session.EnsureAsync(api))
            return;
        long? token = null;
        var outcome = await History.DoAsync(client, "acquire", place.Prefix, input: null, async () =>
        {
            var (end, reply) = await api.DoAsync($"lock/{place.Prefix}", "acquire", new { Session = session.Id, WaitMs });
            token = reply is { IsOk: true } ? reply.Token : null;
            return (end, token);
        });
        if (token is not { } granted)
        {
            // The client may hold the lock or still be queued for it. Closing the session releases both.
            if (outcome != OperationOutcome.Failed)
                await session.DropAsync(api);
            return;
        }

        var (from, until) = (place.Run.Now, session.ValidUntil);
        await WriteAsync(client, random, granted);
        await Task.Delay(HoldTime, CancellationToken.None);
        until = Math.Min(until, place.Run.Now);
        lock (_lock)
        {
            if (from < until)
                _holds.Add(new LockHold(place.Prefix, client, granted, from, until));
        }

        var released = await History.DoAsync(client, "release", place.Prefix, granted, async () =>
        {
            var (end, _) = await api.DoAsync($"lock/{place.Prefix}", "release", new { Session = session.Id });
            return (end, granted);
        });
        if (released != OperationOutcome.Ok)
            await session.DropAsync(api);
        if (random.Next(4) == 0)
        {
            await Task.Delay(Late, CancellationToken.None);
            await WriteAsync(client, random, granted);
        }
    }

    private Task WriteAsync(int client, ClientRandom random, long token) => History.DoAsync(client, "put", $"fenced-{place.Prefix}", token, async () =>
    {
        var (end, reply) = await random.NextOf(_apis).DoAsync(
            $"fenced/{place.Prefix}", "put", new { Token = token, Value = $"{client}" });
        return (end, reply is null ? null : reply.Code == HttpStatusCode.PreconditionFailed ? "stale" : reply.Outcome);
    });

    /// <summary>The writes that were definitely accepted or rejected.</summary>
    private IEnumerable<ClientOperation> Writes() => History.Operations.Where(each =>
        each is { Function: "put", Outcome: OperationOutcome.Ok } && each.Output?.GetValue<string>() is "ok" or "stale");

    /// <summary>
    /// Assigns each write the earliest time between its call and return that keeps accepted tokens ascending. If there is none, the write
    /// gets its return time, which exposes the violation to the checker.
    /// </summary>
    internal static IReadOnlyList<GuardedWrite> InOrder(IEnumerable<ClientOperation> writes)
    {
        var (ordered, reached) = (new List<GuardedWrite>(), 0L);
        foreach (var write in writes.OrderBy(write => write.Input!.GetValue<long>()))
        {
            var isTaken = write.Output!.GetValue<string>() is "ok";
            var time = Math.Min(write.Return!.Value, Math.Max(write.Call, reached));
            if (isTaken)
                reached = Math.Max(reached, write.Call);
            ordered.Add(new GuardedWrite(write.Key!, write.Process, write.Input!.GetValue<long>(), time, isTaken));
        }

        return ordered;
    }
}
