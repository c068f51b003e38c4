using System.Collections.Concurrent;
using ActorDist.Cluster.Recipes;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Tests.Registers;
using ActorDist.Core.Consensus;
using ActorDist.Core.Recipes;
using ActorDist.Core.Recipes.Granting;
using Xunit;

namespace ActorDist.Cluster.Tests.Recipes;

/// <summary>
/// Workers acquire, cancel, time out, release and dispose on shared sessions. The model is the set of grants that workers believe they
/// hold. It never exceeds the permits, the cluster confirms each grant, and nothing is left at the end. The seed fixes each worker's
/// calls, but not their interleaving.
/// </summary>
internal sealed class LockModel(RegisterNodes nodes, int seed, int percentLost)
{
    private const int Workers = 8;
    private const int Permits = 2;
    private static readonly string[] Kinds = ["lock", "lock", "rwlock", "semaphore", "election"];
    private static readonly TimeSpan Lease = TimeSpan.FromMinutes(5);

    private readonly List<(Call Call, Grant Grant)> _held = [];
    private readonly Dictionary<string, long> _exclusiveTokens = new(StringComparer.Ordinal);
    private readonly RecipeSession[] _sessions = new RecipeSession[2];
    private readonly Random _faults = new(seed);
    private readonly string _name = $"model-{seed}";
    private int _granted;

    public static async Task<GrantState> StateAsync(IRecipes recipes, string kind, string name)
    {
        var read = await recipes.ExecuteAsync(kind, name, new RecipeCommand(RecipeOperation.Get));
        Assert.Equal(OutcomeKind.Done, read.Outcome);
        return RecipeMachine<GrantState>.StateOf(read.Reply.Data);
    }

    public async Task RunAsync()
    {
        for (var i = 0; i < _sessions.Length; i++)
            _sessions[i] = await StartAsync(i);
        List<Task> workers = [.. Enumerable.Range(0, Workers).Select(worker => WorkAsync(new Random(seed * Workers + worker)))];
        await foreach (var worker in Task.WhenEach(workers))
            await worker;
        Assert.True(_granted >= Workers, $"only {_granted} grants");
        foreach (var kind in Kinds)
            await Eventually.HoldsAsync(async () => (await StateAsync(nodes["n3"].Recipes, kind, _name)).IsEmpty, $"the {kind} is free");
        foreach (var session in _sessions)
            await session.DisposeAsync();
    }

    /// <summary>
    /// Workers on all nodes share two contenders without a <see cref="RecipeSession"/> between them, as HTTP callers can. They also
    /// release each other's places and grants. No fencing token may be reported as granted to two calls,
    /// except to calls that keep their place, which count as retries.
    /// </summary>
    public async Task RunCommandsAsync()
    {
        await using var session = await nodes["n1"].Recipes.StartAsync(Lease, "model");
        var clients = nodes.Running.Select(node => FaultyLocks.At(node, LoseSomeAsync)).ToArray();
        var told = new ConcurrentDictionary<long, string>();
        await Task.WhenAll(Enumerable.Range(0, Workers).Select(async worker =>
        {
            var random = new Random(seed * Workers + worker);
            for (var step = 0; step < 30; step++)
            {
                var acquire = new RecipeCommand(RecipeOperation.Acquire) { Session = $"{session.Id}", Name = $"{random.Next(2)}" };
                var (call, mode, wait) = ($"{worker}.{step}", random.Next(3), TimeSpan.FromMilliseconds(random.Next(20)));
                var (key, forcesRelease) = (random.Next(4) == 0 ? call : null, random.Next(3) == 0);
                var copies = await Task.WhenAll(random.GetItems(clients, key is null ? 1 : 2).Select(client => mode switch
                {
                    0 => client.ExecuteAsync("lock", _name, acquire, key),
                    1 => client.ExecuteAsync("lock", _name, acquire, key, wait, CancellationToken.None),
                    _ => client.QueueAsync("lock", _name, acquire, key, wait, CancellationToken.None),
                }));
                var token = copies.Where(copy => copy.IsOk).Select(copy => copy.Reply.Token).Distinct().SingleOrDefault();
                if (token != 0 && mode != 2 && !told.TryAdd(token, call))
                    Assert.Fail($"calls {told[token]} and {call} both got token {token}");
                if (token != 0 || forcesRelease)
                    await clients[0].ExecuteAsync("lock", _name, acquire with { Operation = RecipeOperation.Release, Token = token });
            }
        }));
        Assert.True(told.Count >= Workers, $"only {told.Count} grants");
    }

    private async Task WorkAsync(Random random)
    {
        for (var step = 0; step < 30; step++)
        {
            var slot = random.Next(_sessions.Length);
            if (random.Next(60) == 0)
                await Interlocked.Exchange(ref _sessions[slot], await StartAsync(slot)).DisposeAsync();
            var call = new Call(_sessions[slot], Kinds[random.Next(Kinds.Length)], random.Next(4) == 0 ? "b" : "", random.Next(2) == 0);
            var releases = random.Next(3);
            if (await AcquireAsync(call, ending: random.Next(4), TimeSpan.FromMilliseconds(random.Next(10))) is not { } grant)
                continue;
            Enter(call, grant);
            for (var check = 0; check < 3; check++)
            {
                var holders = (await StateAsync(nodes["n3"].Recipes, call.Kind, _name)).Holders;
                var isHeld = holders.Any(holder => holder.Is($"{call.Session.Id}", call.Contender) && holder.Token == grant.Token);
                Assert.True(isHeld || grant.Lost.IsCancellationRequested, $"{call} lost token {grant.Token} without notice");
            }

            lock (_held)
                _held.Remove((call, grant));
            await Task.WhenAll(Enumerable.Range(0, releases).Select(_ => grant.ReleaseAsync()));
            await grant.DisposeAsync();
        }
    }

    private async Task<Grant?> AcquireAsync(Call call, int ending, TimeSpan soon)
    {
        using var cancel = new CancellationTokenSource(ending == 0 ? soon : Eventually.Patience);
        var timeout = ending == 1 ? soon : Lease;
        try
        {
            var grant = await (call.Kind switch
            {
                "lock" => call.Session.LockAsync(_name, timeout, cancel.Token, call.Contender, reentrant: call.Shares),
                "rwlock" when call.Shares => call.Session.ReadLockAsync(_name, timeout, cancel.Token, call.Contender),
                "rwlock" => call.Session.WriteLockAsync(_name, timeout, cancel.Token, call.Contender),
                "semaphore" => call.Session.PermitsAsync(_name, Permits, call.Shares ? 1 : Permits, timeout, cancel.Token, call.Contender),
                _ => call.Session.CampaignAsync(_name, default, timeout, cancel.Token, call.Contender),
            });
            Assert.True(grant is not null || ending == 1, $"{call} gave up before its timeout");
            return grant;
        }
        catch (OperationCanceledException) when (ending == 0)
        {
            return null;
        }
        catch (RecipeException e) when (e.Result.Is(RecipeStatus.AlreadyHeld) || e.Result.Is(RecipeStatus.Mismatch)
            || call.Session.Lost.IsCancellationRequested || e.Result.Outcome == OutcomeKind.Unknown)
        {
            return null;
        }
    }

    private void Enter(Call call, Grant grant)
    {
        lock (_held)
        {
            var others = _held.FindAll(held =>
                string.Equals(held.Call.Kind, call.Kind, StringComparison.Ordinal) && !held.Grant.Lost.IsCancellationRequested);
            if (grant.Lost.IsCancellationRequested)
                return;
            foreach (var (other, held) in others)
            {
                var isSameContender = other with { Shares = call.Shares } == call;
                var isAllowed = call.Kind switch
                {
                    "lock" => isSameContender && (call.Shares || other.Shares) && held.Token == grant.Token,
                    "rwlock" => !isSameContender && call.Shares && other.Shares,
                    "semaphore" => !isSameContender && call.Shares && other.Shares && others.Count < Permits,
                    _ => false,
                };
                Assert.True(isAllowed, $"{call} was granted while {other} held it");
            }

            if (!call.Shares)
            {
                Assert.True(grant.Token > _exclusiveTokens.GetValueOrDefault(call.Kind), $"{call} got the old token {grant.Token}");
                _exclusiveTokens[call.Kind] = grant.Token;
            }

            _held.Add((call, grant));
            _granted++;
        }
    }

    private Task<RecipeSession> StartAsync(int slot) => FaultyLocks.At(nodes[$"n{slot + 1}"], LoseSomeAsync).StartAsync(Lease, "model");

    private async Task<ConsensusAnswer> LoseSomeAsync(Func<Task<ConsensusAnswer>> send)
    {
        int roll;
        lock (_faults)
            roll = _faults.Next(100);
        if (roll >= percentLost)
            return await send();
        if (roll % 2 == 0)
            await send();
        return new ConsensusAnswer(new Outcome(OutcomeKind.Unknown, null, default, "lost"), Age: null, LastQuorumContact: null);
    }

    /// <summary>A call that shares is re-entrant, reads, or asks for one permit.</summary>
    private sealed record Call(RecipeSession Session, string Kind, string Contender, bool Shares);
}
