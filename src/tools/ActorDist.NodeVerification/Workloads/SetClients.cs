using System.Globalization;
using System.Text.Json.Nodes;
using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Runs;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Workloads.Replicas;

namespace ActorDist.NodeVerification.Workloads;

/// <summary>
/// Adds elements to a CRDT set through random nodes. All must converge on one set that includes every acknowledged element.
/// </summary>
internal sealed class SetClients(WorkloadPlace place, string type) : ISoakWorkload
{
    private const string Judged = "set-full";
    private const int Clients = 3;
    private const int ElementsOfAClient = 1_000_000;
    private const Reach Level = Reach.Majority;
    private static readonly TimeSpan Think = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);
    private readonly NodeClient[] _apis = [.. place.Nodes.Select(node => node.Client)];
    private readonly long[] _added = new long[Clients];
    private readonly List<ReplicaView> _views = [];

    /// <inheritdoc/>
    public ClientHistory History { get; } = place.History(Math.Max(Clients, place.Nodes.Count));

    /// <inheritdoc/>
    public IReadOnlyList<string> Kinds { get; } = ["add"];

    /// <inheritdoc/>
    public IReadOnlyList<string> Judges { get; } = [Judged];

    /// <inheritdoc/>
    public Task RunAsync(CancellationToken stop) => place.EachAsync(Clients, Think, AddAsync, stop);

    /// <inheritdoc/>
    public async Task FinishAsync(CancellationToken cancellation)
    {
        _views.Clear();
        var acknowledged = Acknowledged();
        await Polling.UntilAsync(
            async token =>
            {
                try
                {
                    var shown = await Task.WhenAll(_apis.Select(api => api.ElementsAsync(type, place.Prefix, token)));
                    return shown.Select(elements => string.Join(',', elements)).Distinct(StringComparer.Ordinal).Count() == 1
                        && acknowledged.IsSubsetOf(shown[0]);
                }
                catch (HttpRequestException)
                {
                    // A node is busy or has just restarted. Retry all of them.
                    return false;
                }
            },
            WorkloadPlace.Convergence,
            Interval,
            cancellation);
        for (var node = 0; node < _apis.Length; node++)
        {
            var (api, name) = (_apis[node], place.Nodes[node].Name);
            await History.DoAsync(node, "read", key: null, input: null, async () =>
            {
                var elements = await api.ElementsAsync(type, place.Prefix, cancellation);
                _views.Add(new ReplicaView(name, place.Run.Now, elements.ToHashSet(StringComparer.Ordinal), string.Join(',', elements)));
                return (OperationOutcome.Ok, new JsonArray(
                    [.. elements.Select(element => (JsonNode)long.Parse(element, CultureInfo.InvariantCulture))]));
            });
        }
    }

    /// <inheritdoc/>
    public Task<string?> CheckRestoredAsync(RestorePoint point) =>
        this.RecheckAsync(place.Checks, point.CrdtsUntil, point.Ended, () => AddAsync(client: 0, place.Chance(0)));

    /// <inheritdoc/>
    public IEnumerable<Judgement> Judge() =>
    [
        StoreChecking.Judge(Judged, History.Events()),
        new ConvergenceJudge().Judge(Acknowledged(), Elements(operation => operation.Outcome != OperationOutcome.Failed), _views),
    ];

    private Task AddAsync(int client, ClientRandom random)
    {
        var element = (client * (long)ElementsOfAClient) + _added[client]++;
        var act = new CrdtAct("add", element.ToString(CultureInfo.InvariantCulture));
        return History.DoAsync(client, "add", key: null, element, async () =>
            (await random.NextOf(_apis).ChangeCrdtAsync(type, place.Prefix, act, Level, CancellationToken.None), element));
    }

    private HashSet<string> Acknowledged() => Elements(operation => operation.Outcome == OperationOutcome.Ok);

    private HashSet<string> Elements(Func<ClientOperation, bool> which) => History.Operations
        .Where(each => string.Equals(each.Function, "add", StringComparison.Ordinal) && which(each))
        .Select(each => each.Input!.GetValue<long>().ToString(CultureInfo.InvariantCulture)).ToHashSet(StringComparer.Ordinal);
}
