using ActorDist.Testbed.Processes;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Workloads.Barriers;

namespace ActorDist.Lab.Soak.Workloads;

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
    private readonly RecipeEndpoint[] _doors = [.. place.Nodes.Select(node => new RecipeEndpoint(node))];
    private readonly ClientSession[] _sessions = [.. Enumerable.Range(0, Parties).Select(_ => new ClientSession(place.Run, Lease))];
    private readonly Lock _lock = new();
    private readonly List<BarrierPass> _passes = [];

    /// <inheritdoc/>
    public ClientHistory History { get; } = place.History(Parties);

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
            await Task.Delay(Think, CancellationToken.None);
        }
    }

    /// <inheritdoc/>
    public async Task<string?> CheckRestoredAsync(RestorePoint point)
    {
        foreach (var barrier in History.Operations.Select(each => each.Key).Distinct(StringComparer.Ordinal))
        {
            if (await new RestoredRecipe(place, $"double-barrier/{barrier}").CheckReleasedAsync("members") is { } violation)
                return violation;
        }

        return null;
    }

    /// <inheritdoc/>
    public IEnumerable<Judgement> Judge()
    {
        List<BarrierPass> passes;
        lock (_lock)
            passes = [.. _passes];
        return [new BarrierJudge(Parties).Judge(passes)];
    }

    private async Task PassAsync(int party, string barrier, Random random)
    {
        await Task.Delay(random.NextDouble() * LongestLate, CancellationToken.None);
        var (session, called, isIn) = (_sessions[party], place.Run.Now, false);
        await Polling.UntilAsync(
            async _ =>
            {
                var door = _doors[random.Next(_doors.Length)];
                if (!await session.EnsureAsync(door))
                    return false;
                await History.DoAsync(party, Enter, barrier, input: null, async () =>
                {
                    var (outcome, reply) = await door.DoAsync(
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
            await _doors[random.Next(_doors.Length)].DoAsync($"double-barrier/{barrier}", "leave", new { Session = id, Name = $"party-{party}" });
    }
}
