using System.Text.Json.Nodes;
using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Runs;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;

namespace ActorDist.NodeVerification.Workloads;

/// <summary>
/// Objects in each bucket mode that are written once and read only at the end. No later write or read repair can hide one that a hand-off
/// or a replica change has dropped.
/// </summary>
internal sealed class QuorumObjectClients(WorkloadPlace place) : ISoakWorkload
{
    private const string Checker = "set-full";

    private static readonly TimeSpan Think = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);
    private static readonly string[] Buckets = ["siblings", "lww", "plain"];

    private static readonly QuorumSettings Reads = new() { R = ReplicaCount.All, Sloppy = true, Timeout = TimeSpan.FromSeconds(3) };
    private static readonly QuorumSettings Writes = new() { Sloppy = true, Timeout = TimeSpan.FromSeconds(2) };
    private readonly NodeClient[] _nodes = [.. place.Nodes.Select(node => node.Client)];
    private long _objects;

    public ClientHistory History { get; } = place.History(place.Nodes.Count);

    public IReadOnlyList<string> Kinds { get; } = ["add"];

    public IReadOnlyList<string> Judges { get; } = [Checker];

    public Task RunAsync(CancellationToken stop) => place.EachAsync(History.Clients, Think, AddAsync, stop);

    public Task FinishAsync(CancellationToken cancellation) => History.DoAsync(0, "read", key: null, input: null, async () =>
    {
        List<long> added = [.. History.Operations.Where(each => each.Outcome == OperationOutcome.Ok).Select(each => (long)each.Input!)];
        HashSet<long> found = [];
        var allAnswered = true;
        await Polling.UntilAsync(ReadMissingAsync, WorkloadPlace.Convergence, Interval, cancellation);
        return (allAnswered ? OperationOutcome.Ok : OperationOutcome.Failed, new JsonArray([.. found.Order().Select(number => (JsonNode)number)]));

        // The caller polls this, because an object may still be a hint on another node.
        async Task<bool> ReadMissingAsync(CancellationToken token)
        {
            allAnswered = true;
            foreach (var number in added.Except(found).ToList())
            {
                var read = await _nodes[number % _nodes.Length].QuorumGetAsync(Key(number), Reads, token);
                allAnswered &= read.IsAnswered;
                if (read.Values.Contains($"{number}", StringComparer.Ordinal))
                    found.Add(number);
            }

            return found.Count == added.Count;
        }
    });

    public Task<string?> CheckRestoredAsync(RestorePoint point) =>
        this.RecheckAsync(place.Checks, point.ObjectsUntil, point.Ended, () => AddAsync(client: 0, place.Chance(0)));

    public IEnumerable<Judgement> Judge() => [StoreChecking.Judge(Checker, History.Events())];

    private string Key(long number) => $"{Buckets[number % Buckets.Length]}/{place.Prefix}-{number}";

    private Task AddAsync(int client, ClientRandom random)
    {
        var number = Interlocked.Increment(ref _objects);
        return History.DoAsync(client, "add", key: null, number, async () =>
        {
            var put = await random.NextOf(_nodes)
                .QuorumPutAsync(Key(number), $"{number}", Writes, context: null, CancellationToken.None);
            return (put.Outcome, (JsonNode)number);
        });
    }
}
