using System.Text.Json.Nodes;
using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;

namespace ActorDist.NodeVerification.Workloads;

/// <summary>
/// Puts and deletes with strict quorums, and with fresh, old or no contexts. A get must show each acknowledged value that no write has
/// replaced, and no value that an acknowledged write has replaced.
/// </summary>
internal sealed class QuorumSiblingClients(WorkloadPlace place) : ISoakWorkload
{
    private static readonly QuorumSettings Strict = new() { Sloppy = false, Timeout = TimeSpan.FromSeconds(2) };
    private const int StepsPerKey = 40;

    private static readonly TimeSpan Think = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private readonly NodeClient[] _nodes = [.. place.Nodes.Select(node => node.Client)];
    private readonly (string Key, QuorumRead Read)?[] _lastReads = new (string, QuorumRead)?[3];
    private int _steps;
    private bool _isFinished;

    public ClientHistory History { get; } = place.History(3);

    public IReadOnlyList<string> Kinds { get; } = ["get", "put"];

    public bool NeedsMajorityOnly => false;

    private ModelFindings Findings => field ??= new ModelFindings(History);

    public Task RunAsync(CancellationToken stop) => place.EachAsync(History.Clients, Think, StepAsync, stop);

    public async Task FinishAsync(CancellationToken cancellation)
    {
        foreach (var key in Enumerable.Range(0, (_steps / StepsPerKey) + 1).Select(Key))
        {
            // Inspect the replicas before the get, whose read repair would hide a difference.
            if (!await Polling.UntilAsync(
                token => place.PrimariesAgreeAsync(key, token), WorkloadPlace.Convergence, Interval, cancellation))
            {
                Findings.Add(key, place.Run.Now, "its primaries do not converge");
                return;
            }

            if (await GetAsync(0, "final", key, _nodes[0]) != OperationOutcome.Ok)
                throw new HttpRequestException($"{key} could not be read");
        }

        _isFinished = true;
    }

    public Task<string?> CheckRestoredAsync(RestorePoint point) => this.RecheckAsync(place.Checks, point.ObjectsUntil, point.Ended);

    public IEnumerable<Judgement> Judge()
    {
        foreach (var ofKey in History.Operations.Where(each => each.Outcome != OperationOutcome.Failed).GroupBy(each => each.Key!, StringComparer.Ordinal))
        {
            foreach (var get in ofKey.Where(each => each is { Input: null, Outcome: OperationOutcome.Ok, Return: not null }))
                Findings.Add(ofKey.Key, get.Return!.Value, Check(get, [.. ofKey.Where(each => each.Input is not null && each.Call < get.Return)]));
        }

        return [Findings.Judge(_isFinished)];
    }

    private static JsonArray ArrayOf(IEnumerable<string> values) => [.. values.Select(value => (JsonNode)value)];

    private static bool Has(JsonNode? values, JsonNode? value) => values!.AsArray().Any(each => JsonNode.DeepEquals(each, value));

    private string? Check(ClientOperation get, List<ClientOperation> writes)
    {
        foreach (var put in writes.Where(each => each.Function is "put"))
        {
            var value = put.Input!["value"];
            var replacements = writes.FindAll(each => Has(each.Input!["replaces"], value));
            if (!Has(get.Output, value) && IsVisible(put) && replacements.Count == 0)
                return $"a strict get lacks {value}, which was acknowledged and not replaced";
            if (Has(get.Output, value) && IsVisible(put) && replacements.Exists(IsVisible) && !IsResent(put))
                return $"a strict get shows {value}, which was replaced or deleted";
        }

        return get.Output!.AsArray().Where(value => !writes.Exists(each => JsonNode.DeepEquals(each.Input!["value"], value)))
            .Select(value => $"a get shows {value}, whose put failed or was never sent").FirstOrDefault();

        bool IsResent(ClientOperation put) => (put.Return - put.Call) / 1e9 >= Exemption.ForwardTimeout
            && place.Faults.Waives(Exemption.ResentPut, put.Call, put.Return!.Value);

        bool IsVisible(ClientOperation write) =>
            write.Outcome == OperationOutcome.Ok && write.Return < get.Call && (get.Function is "final" || place.Faults.IsStable(write.Call, get.Return!.Value));
    }

    private string Key(int number) => $"siblings/{place.Prefix}-{number}";

    private Task StepAsync(int client, ClientRandom random)
    {
        var step = Interlocked.Increment(ref _steps);
        var (key, node) = (Key(step / StepsPerKey), random.NextOf(_nodes));
        if (random.Next(2) == 0)
            return GetAsync(client, "get", key, node);
        var seen = _lastReads[client] is { } last && string.Equals(last.Key, key, StringComparison.Ordinal) && random.Next(6) > 0 ? last.Read : null;
        var value = seen?.Context is not null && random.Next(3) == 0 ? null : $"v{step}";
        return History.DoAsync(client, value is null ? "delete" : "put", key, new JsonObject { ["value"] = value, ["replaces"] = ArrayOf(seen?.Values ?? []) }, async () =>
        {
            var write = await (value is null
                ? node.QuorumDeleteAsync(key, Strict, seen!.Context!, CancellationToken.None)
                : node.QuorumPutAsync(key, value, Strict, seen?.Context, CancellationToken.None));
            return (write.Outcome, write.Dot ?? write.Error);
        });
    }

    private Task<OperationOutcome> GetAsync(int client, string function, string key, NodeClient node) =>
        History.DoAsync(client, function, key, input: null, async () =>
        {
            var read = await node.QuorumGetAsync(key, Strict, CancellationToken.None);
            _lastReads[client] = (key, read);
            return (read.IsAnswered ? OperationOutcome.Ok : OperationOutcome.Failed, ArrayOf(read.Values));
        });
}
