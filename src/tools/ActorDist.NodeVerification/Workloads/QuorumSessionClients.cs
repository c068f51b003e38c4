using System.Globalization;
using System.Text.Json.Nodes;
using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Runs;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;

namespace ActorDist.NodeVerification.Workloads;

/// <summary>
/// Checks read-your-writes and monotonic reads for quorum sessions with r=1 and w=1 on random nodes. Each object has one writer with
/// increasing values, so the highest sibling is the newest.
/// </summary>
internal sealed class QuorumSessionClients(WorkloadPlace place) : ISoakWorkload
{
    private const int ValuesOfAClient = 1_000_000;
    private static readonly QuorumSettings Settings = new() { R = 1, W = 1, Sloppy = true, Timeout = TimeSpan.FromSeconds(2) };
    private static readonly TimeSpan Think = TimeSpan.FromMilliseconds(120);
    private readonly NodeClient[] _apis = [.. place.Nodes.Select(node => node.Client)];
    private readonly Dictionary<string, string>[] _tokens =
        [.. place.Nodes.Select(_ => new Dictionary<string, string>(StringComparer.Ordinal))];

    private readonly string?[] _contexts = new string?[place.Nodes.Count];
    private readonly long[] _written = new long[place.Nodes.Count];
    private long _finalReads = long.MaxValue;

    /// <inheritdoc/>
    public ClientHistory History { get; } = place.History(place.Nodes.Count);

    /// <inheritdoc/>
    public bool NeedsRelatedOperations => true;

    /// <inheritdoc/>
    public IReadOnlyList<string> Kinds { get; } = ["read", "write"];

    /// <inheritdoc/>
    public IReadOnlyList<string> Judges { get; } = ["read-your-writes", "monotonic-reads"];

    /// <inheritdoc/>
    public Task RunAsync(CancellationToken stop) => place.EachAsync(History.Clients, Think, StepAsync, stop);

    /// <summary>Reads each object with its writer's session, and waits until that version is on all primaries.</summary>
    public async Task FinishAsync(CancellationToken cancellation)
    {
        var began = place.Run.Now;
        foreach (var client in Enumerable.Range(0, History.Clients))
        {
            await ReadAsync(client, client, _apis[0]);
            if (await WorkloadPlace.EventuallyAsync(() => DivergenceAsync(Key(client)), cancellation) is { } problem)
                throw new HttpRequestException(problem);
        }

        _finalReads = began;

        async Task<string?> DivergenceAsync(string key) =>
            await place.PrimariesAgreeAsync(key, cancellation) ? null : $"the primaries of {key} do not converge";
    }

    /// <summary>Checks the restored values. The old sessions must then be rejected, or keep their guarantees.</summary>
    public async Task<string?> CheckRestoredAsync(RestorePoint point) =>
        await Enumerable.Range(0, History.Clients).FirstViolationAsync(async client =>
        {
            var key = Key(client);
            var read = await _apis[0].QuorumGetAsync(key, Settings with { R = ReplicaCount.All }, CancellationToken.None);
            var before = History.Operations.Where(each => key.Equals(each.Key, StringComparison.Ordinal) && each.Call <= point.Ended)
                .Where(each => each.Outcome != OperationOutcome.Failed).ToList();
            var least = before.Where(each => MustSurvive(each, point)).Max(each => (long?)each.Output) ?? 0;
            await ReadAsync(client, client, _apis[0]);
            return read.IsAnswered
                ? RestorePoint.Outside($"the newest value of {key}", Newest(read) ?? 0, least, before.Max(each => (long?)each.Input) ?? 0)
                : $"{key} could not be read: {read.Error}";
        }) ?? this.Violation(place.Checks);

    /// <inheritdoc/>
    public IEnumerable<Judgement> Judge()
    {
        var events = History.Events();
        return Judges.Select(judge => StoreChecking.Judge(judge, events));
    }

    private static long? Newest(QuorumRead read) => read.Values.Max(value => (long?)long.Parse(value, CultureInfo.InvariantCulture));

    /// <summary>Before the final reads, a value may be on a single disk.</summary>
    private bool MustSurvive(ClientOperation operation, RestorePoint point) =>
        operation.Outcome == OperationOutcome.Ok && operation.Return < point.ObjectsUntil
        && (operation.Call >= _finalReads || (point.Missing.Count == 0 && place.Faults.IsStable(operation.Call, point.Ended)));

    private Task StepAsync(int client, ClientRandom random) => random.Next(3) == 0
        ? WriteAsync(client, random.NextOf(_apis))
        : ReadAsync(client, random.Next(2) == 0 ? client : random.Next(History.Clients), random.NextOf(_apis));

    private Task WriteAsync(int client, NodeClient api)
    {
        var (key, value) = (Key(client), (client * (long)ValuesOfAClient) + ++_written[client]);
        return History.DoAsync(client, "write", key, value, async () =>
        {
            var write = await api.QuorumPutAsync(
                key, value.ToString(CultureInfo.InvariantCulture), Settings, _contexts[client], CancellationToken.None, Token(client, key));
            Keep(client, key, write.Session);
            return (write.Outcome, value);
        });
    }

    private Task ReadAsync(int client, int of, NodeClient api)
    {
        var key = Key(of);
        return History.DoAsync(client, "read", key, input: null, async () =>
        {
            var read = await api.QuorumGetAsync(key, Settings, CancellationToken.None, Token(client, key));
            if (!read.IsAnswered)
                return (OperationOutcome.Failed, null);
            Keep(client, key, read.Session);
            if (of == client)
                _contexts[client] = read.Context;
            return (OperationOutcome.Ok, (JsonNode?)Newest(read));
        });
    }

    private string Key(int client) => $"{place.Prefix}/{client}";

    private string Token(int client, string key) => _tokens[client].GetValueOrDefault(key, NodeClient.NewSession);

    private void Keep(int client, string key, string? token)
    {
        if (token is not null)
            _tokens[client][key] = token;
    }
}
