using System.Globalization;
using System.Text.Json.Nodes;
using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Runs;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;

namespace ActorDist.NodeVerification.Workloads;

/// <summary>
/// Builds sets in the quorum store: read all siblings, add an element and write the union (w=2, sloppy). No acknowledged element may be
/// lost, even if fallback replicas took it.
/// </summary>
internal sealed class QuorumSetClients(WorkloadPlace place) : ISoakWorkload
{
    private const string Judged = "set-full";
    private const int Keys = 6;
    private const int ElementsOfAClient = 1_000_000;
    private static readonly TimeSpan Think = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);
    private static readonly QuorumSettings Settings = new() { R = 2, W = 2, Sloppy = true, Timeout = TimeSpan.FromSeconds(2) };
    private readonly NodeClient[] _apis = [.. place.Nodes.Select(node => node.Client)];
    private readonly long[] _added = new long[place.Nodes.Count];
    private int? _torn;

    /// <inheritdoc/>
    public ClientHistory History { get; } = place.History(place.Nodes.Count);

    /// <inheritdoc/>
    public IReadOnlyList<string> Kinds { get; } = ["add"];

    /// <inheritdoc/>
    public IReadOnlyList<string> Judges { get; } = [Judged];

    /// <inheritdoc/>
    public Task RunAsync(CancellationToken stop) => place.EachAsync(History.Clients, Think, AddAsync, stop);

    /// <inheritdoc/>
    public async Task FinishAsync(CancellationToken cancellation)
    {
        int? torn = null;
        await Polling.UntilAsync(
            async token =>
            {
                try
                {
                    var agreed = await Task.WhenAll(Enumerable.Range(0, Keys).Select(key => place.PrimariesAgreeAsync(Key(key), token)));
                    torn = agreed.Count(each => !each);
                }
                catch (HttpRequestException)
                {
                    // The node is busy or has just restarted. Retry.
                    return false;
                }

                return torn == 0;
            },
            WorkloadPlace.Convergence,
            Interval,
            cancellation);
        _torn = torn;
        for (var client = 0; client < History.Clients; client++)
        {
            var api = _apis[client];
            await History.DoAsync(client, "read", key: null, input: null, async () =>
            {
                SortedSet<long> elements = [];
                for (var key = 0; key < Keys; key++)
                {
                    var read = await api.QuorumGetAsync(Key(key), Settings with { Timeout = TimeSpan.FromSeconds(3) }, cancellation);
                    if (!read.IsAnswered)
                        return (OperationOutcome.Failed, null);
                    elements.UnionWith(read.Values.SelectMany(Elements));
                }

                return (OperationOutcome.Ok, new JsonArray([.. elements.Select(element => (JsonNode)element)]));
            });
        }
    }

    /// <inheritdoc/>
    public Task<string?> CheckRestoredAsync(RestorePoint point) =>
        this.RecheckAsync(place.Checks, point.ObjectsUntil, point.Ended, () => AddAsync(client: 0, place.Chance(0)));

    /// <inheritdoc/>
    public IEnumerable<Judgement> Judge()
    {
        yield return StoreChecking.Judge(Judged, History.Events());
        var size = new HistorySize(Keys, 0);
        yield return _torn switch
        {
            null => Judgement.Undecided("convergence", UnknownReason.NothingTested, "Undecided: the primaries were not compared at the end.", size),
            0 => Judgement.Held("convergence", $"All primaries of {Keys} objects hold the same at the end.", size),
            _ => Judgement.Violated(
                "convergence", "diverged",
                $"The primaries of {_torn} of {Keys} objects differ {WorkloadPlace.Convergence.TotalSeconds:0} s after every fault has ended.", [], size),
        };
    }

    private string Key(int key) => $"{place.Prefix}/{key}";

    private async Task AddAsync(int client, ClientRandom random)
    {
        var key = Key(random.Next(Keys));
        var api = random.NextOf(_apis);
        var read = await api.QuorumGetAsync(key, Settings, CancellationToken.None);
        if (!read.IsAnswered)
            return;
        var element = (client * (long)ElementsOfAClient) + _added[client]++;
        var union = string.Join(',', read.Values.SelectMany(Elements).Append(element).Distinct().Order());
        await History.DoAsync(client, "add", key: null, element, async () =>
        {
            var put = await api.QuorumPutAsync(key, union, Settings, read.Context, CancellationToken.None);
            return (put.Outcome, (JsonNode)element);
        });
    }

    private static IEnumerable<long> Elements(string value) =>
        value.Split(',', StringSplitOptions.RemoveEmptyEntries).Select(element => long.Parse(element, CultureInfo.InvariantCulture));
}
