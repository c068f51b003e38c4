using System.Net;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Workloads.Barriers;

namespace ActorDist.NodeVerification.Workloads;

/// <summary>Runs a series of double barriers and checks that no party passes before all have arrived.</summary>
internal sealed class BarrierClients(WorkloadPlace place) : ISoakWorkload
{
    private const int Parties = 3;
    private const int WaitMs = 2000;
    private const string Enter = "enter";
    private static readonly TimeSpan Lease = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(8);
    private static readonly TimeSpan Think = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan LongestLate = TimeSpan.FromMilliseconds(300);
    private readonly RecipeEndpoint[] _apis = [.. place.Nodes.Select(node => new RecipeEndpoint(node))];
    private readonly ClientSession[] _sessions = [.. Enumerable.Range(0, Parties).Select(_ => new ClientSession(place.Run, Lease))];
    private readonly Lock _lock = new();
    private readonly List<BarrierPass> _passes = [];
    private readonly RestoredRecipe _restored = new(place, $"double-barrier/{place.Prefix}", "members");
    private (string Session, long Since)? _waiter;

    /// <inheritdoc/>
    public ClientHistory History { get; } = place.History(Parties);

    /// <inheritdoc/>
    public bool NeedsRelatedOperations => true;

    /// <inheritdoc/>
    public IReadOnlyList<string> Kinds { get; } = [Enter];

    /// <inheritdoc/>
    public async Task RunAsync(CancellationToken stop)
    {
        var chances = Enumerable.Range(0, Parties).Select(place.Chance).ToList();
        for (var barrier = 0; !stop.IsCancellationRequested; barrier++)
        {
            var name = $"{place.Prefix}-{barrier}";
            await Task.WhenAll(chances.Select((random, party) => PassAsync(party, name, random)));
            await WaitAloneAsync(_sessions[0], chances[0].NextOf(_apis));
            await Task.Delay(Think, CancellationToken.None);
        }
    }

    /// <inheritdoc/>
    public Task<string?> ResumeAsync(RestorePoint point) => _restored.CheckKeptAsync(point, Lease);

    /// <inheritdoc/>
    public Task<string?> CheckRestoredAsync(RestorePoint point) =>
        History.Operations.Select(each => each.Key).Distinct(StringComparer.Ordinal)
            .Select(barrier => new RestoredRecipe(place, $"double-barrier/{barrier}", "members")).Append(_restored)
            .FirstViolationAsync(recipe => recipe.CheckReleasedAsync());

    /// <inheritdoc/>
    public IEnumerable<Judgement> Judge()
    {
        List<BarrierPass> passes;
        lock (_lock)
            passes = [.. _passes];
        return [new BarrierJudge(Parties).Judge(passes)];
    }

    /// <summary>Keeps a session at a barrier that never opens. The others empty too quickly to show whether a backup has them.</summary>
    private async Task WaitAloneAsync(ClientSession session, RecipeEndpoint node)
    {
        if (session.Id is not { } id)
            return;
        if (!id.Equals(_waiter?.Session, StringComparison.Ordinal))
        {
            var join = new { Session = id, Name = "alone", Number = Parties };
            var (_, reply) = await node.DoAsync($"double-barrier/{place.Prefix}", "join", join);
            _waiter = reply?.Code == HttpStatusCode.Accepted ? (id, place.Run.Now) : null;
        }

        if (_waiter is { } waiter)
            _restored.Held(id, waiter.Since, session.ValidUntil);
    }

    private async Task PassAsync(int party, string barrier, Random random)
    {
        await Task.Delay(random.NextDouble() * LongestLate, CancellationToken.None);
        var (session, called, isIn) = (_sessions[party], place.Run.Now, false);
        await Polling.UntilAsync(
            async _ =>
            {
                var api = _apis[random.Next(_apis.Length)];
                if (!await session.EnsureAsync(api))
                    return false;
                await History.DoAsync(party, Enter, barrier, input: null, async () =>
                {
                    var (outcome, reply) = await api.DoAsync(
                        $"double-barrier/{barrier}", "join", new { Session = session.Id, Name = $"party-{party}", Number = Parties, WaitMs });
                    isIn = reply is { IsOk: true };
                    return (outcome, reply?.Outcome);
                });
                return isIn;
            },
            Patience,
            Think,
            CancellationToken.None);
        lock (_lock)
            _passes.Add(new BarrierPass(barrier, party, called, isIn ? place.Run.Now : null));
        if (session.Id is { } id)
            await _apis[random.Next(_apis.Length)]
                .DoAsync($"double-barrier/{barrier}", "leave", new { Session = id, Name = $"party-{party}" });
    }
}
