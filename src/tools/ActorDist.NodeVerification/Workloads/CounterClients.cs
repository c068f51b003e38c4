using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Runs;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;

namespace ActorDist.NodeVerification.Workloads;

/// <summary>
/// Increments a CRDT counter through random nodes. All must converge on one sum between the acknowledged and attempted increments.
/// </summary>
internal sealed class CounterClients(WorkloadPlace place, string type) : ISoakWorkload
{
    private const string Judged = "counter-bounds";
    private const int Clients = 3;

    /// <summary>Majority writes, so that one wiped disk loses no acknowledged increment.</summary>
    private const Reach Level = Reach.Majority;

    private static readonly TimeSpan Think = TimeSpan.FromMilliseconds(120);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);
    private readonly NodeClient[] _apis = [.. place.Nodes.Select(node => node.Client)];
    private long[] _sums = [];

    /// <inheritdoc/>
    public ClientHistory History { get; } = place.History(Math.Max(Clients, place.Nodes.Count));

    /// <inheritdoc/>
    public IReadOnlyList<string> Kinds { get; } = ["add"];

    /// <inheritdoc/>
    public IReadOnlyList<string> Judges { get; } = [Judged];

    /// <inheritdoc/>
    public Task RunAsync(CancellationToken stop) => place.EachAsync(
        Clients,
        Think,
        (client, random) => History.DoAsync(client, "add", key: null, 1L, async () =>
            (await random.NextOf(_apis).ChangeCrdtAsync(type, place.Prefix, new CrdtAct("inc"), Level, CancellationToken.None), 1L)),
        stop);

    /// <inheritdoc/>
    public async Task FinishAsync(CancellationToken cancellation)
    {
        var acknowledged = History.AnsweredOf("add");
        long[] sums = [];
        await Polling.UntilAsync(
            async token =>
            {
                sums = await SumsAsync(token);
                return sums.Distinct().Count() == 1 && sums[0] >= acknowledged;
            },
            WorkloadPlace.Convergence,
            Interval,
            cancellation);
        _sums = sums;
        for (var node = 0; node < _apis.Length; node++)
        {
            var api = _apis[node];
            await History.DoAsync(node, "read", key: null, input: null, async () =>
                (OperationOutcome.Ok, await api.CountAsync(type, place.Prefix, Reach.Local, cancellation) ?? 0));
        }
    }

    /// <inheritdoc/>
    public Task<string?> CheckRestoredAsync(RestorePoint point) => this.RecheckAsync(place.Checks, point.CrdtsUntil, point.Ended);

    /// <inheritdoc/>
    public IEnumerable<Judgement> Judge()
    {
        yield return StoreChecking.Judge(Judged, History.Events());
        var size = new HistorySize(_sums.Length, 0);
        yield return _sums.Distinct().Count() switch
        {
            0 => Judgement.Undecided("convergence", UnknownReason.NothingTested, "Undecided: no node was read at the end.", size),
            1 => Judgement.Held("convergence", $"{_sums.Length} nodes show {_sums[0]}.", size),
            _ => Judgement.Violated(
                "convergence", "diverged",
                $"{WorkloadPlace.Convergence.TotalSeconds:0} s after every fault has ended the nodes show {string.Join(", ", _sums)}.", [], size),
        };
    }

    private async Task<long[]> SumsAsync(CancellationToken cancellation)
    {
        try
        {
            return await Task.WhenAll(_apis.Select(async api => await api.CountAsync(type, place.Prefix, Reach.Local, cancellation) ?? 0));
        }
        catch (HttpRequestException)
        {
            // A node is busy or has just restarted. Retry all of them.
            return [];
        }
    }
}
