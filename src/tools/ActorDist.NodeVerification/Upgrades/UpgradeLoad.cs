using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text.Json.Nodes;
using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Requests;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;

namespace ActorDist.NodeVerification.Upgrades;

/// <summary>
/// Writes continuously to every store and, like a load balancer, skips a restarting node. Each write is retried until acknowledged and must
/// then survive.
/// </summary>
internal sealed class UpgradeLoad(Stopwatch clock, ClusterClient client)
{
    private const string Name = "upgrade";
    private const string ClientCounter = $"{Name}-client";
    private const string TransferFrom = $"{Name}-from";
    private const string TransferTo = $"{Name}-to";
    private const int Workers = 4;
    private const int ResendEvery = 10;
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(40);
    private static readonly TimeSpan TryTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan GiveUpAfter = TimeSpan.FromSeconds(60);

    /// <summary>Builds each store's numbered write. Repeating a number is idempotent.</summary>
    private static readonly IReadOnlyDictionary<string, Func<int, (HttpMethod Method, string Route, HttpContent? Body)>> Stores =
        new Dictionary<string, Func<int, (HttpMethod Method, string Route, HttpContent? Body)>>(StringComparer.Ordinal)
        {
            ["register"] = _ => (HttpMethod.Post, $"v1/registers/{Name}/increment", null),
            ["transaction"] = _ => (HttpMethod.Post, "v1/transactions", NodeHttp.Json(new
            {
                Success = new[] { new { Increment = TransferFrom, Delta = -1 }, new { Increment = TransferTo, Delta = 1 } },
            })),
            ["quorum"] = number => (HttpMethod.Put, $"v1/quorum/{Name}/{number}", new StringContent($"v{number}")),
            ["set"] = number => (HttpMethod.Post, $"v1/crdts/aw-set/{Name}?w=majority", NodeHttp.Json(new { Act = "add", Element = $"e{number}" })),
            ["request"] = number => (
                HttpMethod.Put, $"v1/requests/{Request(number).RequestId}", NodeHttp.Json(new { Request(number).GroupId, Request(number).Change })),
        };

    private readonly ConcurrentDictionary<(string Store, int Number), bool> _acknowledged = new();
    private readonly Lock _gate = new();
    private volatile NodeProcess[] _targets = [];
    private int _last;

    /// <summary>Checks the scaling requests.</summary>
    public Auditor Auditor { get; } = new();

    /// <summary>The failed attempts, with their start and end times and errors.</summary>
    public ConcurrentQueue<(TimeSpan From, TimeSpan To, string Why)> Failures { get; } = new();

    /// <summary>The longest time from the first try of a change to its answer.</summary>
    public TimeSpan Longest { get; private set; }

    /// <summary>The number of acknowledged writes per store.</summary>
    public IReadOnlyDictionary<string, int> Acknowledged => _acknowledged.Keys.CountBy(change => change.Store, StringComparer.Ordinal)
        .ToDictionary(StringComparer.Ordinal);

    /// <summary>Sets the nodes that receive writes.</summary>
    public void Use(IEnumerable<NodeProcess> nodes) => _targets = [.. nodes];

    /// <summary>Writes until cancelled, then finishes the writes in progress.</summary>
    /// <exception cref="ClusterException">A change was never acknowledged.</exception>
    public Task RunAsync(CancellationToken stop) => Task.WhenAll(Enumerable.Range(0, Workers).Select(_ => Task.Run(
        async () =>
        {
            while (!stop.IsCancellationRequested)
            {
                var number = Interlocked.Increment(ref _last);
                foreach (var store in Stores.Keys)
                    await (store is "request" ? ScaleAsync(number) : ChangeAsync(store, number));
                await IncrementThroughClientAsync(number);
                await Task.Delay(Pause, CancellationToken.None);
            }
        },
        CancellationToken.None)));

    /// <summary>Lists the acknowledged writes that cannot be read through a node.</summary>
    public async Task<IReadOnlyList<string>> MissingAsync(NodeProcess node, CancellationToken cancellation)
    {
        var numbers = _acknowledged.Keys.ToLookup(change => change.Store, change => change.Number, StringComparer.Ordinal);

        // The retries come first, so that the reads below show one that was applied again.
        var missing = await ResendAsync(node);
        (string Register, int Count)[] counters =
        [
            (Name, numbers["register"].Count()),
            (ClientCounter, numbers["client"].Count()),
            (TransferFrom, -numbers["transaction"].Count()),
            (TransferTo, numbers["transaction"].Count()),
        ];
        foreach (var (register, count) in counters)
        {
            var counted = (await TextAsync(node, $"v1/registers/{register}", cancellation)).Trim();
            if (!string.Equals(counted, $"{count}", StringComparison.Ordinal))
                missing.Add($"{node.Name}: the register {register} has counted {counted} of {count}");
        }

        foreach (var number in numbers["quorum"])
        {
            if (!string.Equals(await TextAsync(node, $"v1/quorum/{Name}/{number}", cancellation), $"v{number}", StringComparison.Ordinal))
                missing.Add($"{node.Name}: object {number} of the quorum store");
        }

        var set = JsonNode.Parse(await TextAsync(node, $"v1/crdts/aw-set/{Name}?r=majority", cancellation))?["value"] as JsonArray ?? [];
        missing.AddRange(numbers["set"].Select(number => $"e{number}").Except(set.Select(element => $"{element}"), StringComparer.Ordinal)
            .Select(element => $"{node.Name}: element {element} of the set"));
        var recorded = await node.Client.EffectsAsync(cancellation);
        missing.AddRange(numbers["request"].Select(Request).Except(recorded).Select(request => $"{node.Name}: the record of {request.RequestId}"));
        if (await new TotalsAudit(Auditor.Audit.Groups(), open: []).RunAsync(node.Client, cancellation) is { } wrongTotals)
            missing.Add($"{node.Name}: {wrongTotals}");
        return missing;
    }

    private static ScalingRequest Request(int number) => Workload.Audited(seed: 1, groups: 2, number - 1);

    private static async Task<string> TextAsync(NodeProcess node, string route, CancellationToken cancellation)
    {
        var reply = await NodeHttp.SendAsync(HttpMethod.Get, new Uri(node.Spec.Http, route), body: null, TryTimeout, cancellation);
        return reply.Status == 404 ? "" : reply.BodyText;
    }

    /// <summary>Retries a sample of the writes that have a key or an ID, and lists those that get no result.</summary>
    private async Task<List<string>> ResendAsync(NodeProcess node)
    {
        var failures = new List<string>();
        foreach (var (store, number) in _acknowledged.Keys.Where(write => write.Number % ResendEvery == node.Spec.Number))
        {
            if (store is "register" or "transaction" or "request" && await TryAsync(node, store, number) is { } failure)
                failures.Add($"{node.Name}: the result of {store} {number}: {failure}");
        }

        return failures;
    }

    /// <summary>The client retries by itself, with acknowledged keys if the cluster offers them.</summary>
    private async Task IncrementThroughClientAsync(int number)
    {
        try
        {
            await client.Registers.IncrementAsync(ClientCounter, cancellation: CancellationToken.None);
        }
        catch (Exception e) when (e is NotDoneException or RefusedException)
        {
            throw new ClusterException($"The client's increment {number} was not acknowledged: {e.Message}", e);
        }

        _acknowledged[("client", number)] = true;
    }

    private Task ScaleAsync(int number) => Auditor.SendAsync(
        Request(number), () => ChangeAsync("request", number), () => _targets.Shuffle().First().Client, CancellationToken.None);

    private async Task<OperationOutcome> ChangeAsync(string store, int number)
    {
        var began = clock.Elapsed;
        for (var attempt = number; ; attempt++)
        {
            var targets = _targets;
            var node = targets[attempt % targets.Length];
            var sentAt = clock.Elapsed;
            if (await TryAsync(node, store, number) is not { } failure)
                break;
            Failures.Enqueue((sentAt, clock.Elapsed, $"{store} {number} at {node.Name}: {failure}"));
            if (clock.Elapsed - began > GiveUpAfter)
                throw new ClusterException($"{store} {number} was not acknowledged within {GiveUpAfter.TotalSeconds:0} s: {failure}");
            await Task.Delay(Pause);
        }

        _acknowledged[(store, number)] = true;
        lock (_gate)
            Longest = TimeSpan.FromTicks(Math.Max(Longest.Ticks, (clock.Elapsed - began).Ticks));
        return OperationOutcome.Ok;
    }

    /// <returns>The error, or null on success.</returns>
    private static async Task<string?> TryAsync(NodeProcess node, string store, int number)
    {
        var (method, route, body) = Stores[store](number);
        // Only the increments need an idempotency key.
        using var request = new HttpRequestMessage(method, new Uri(node.Spec.Http, route)) { Content = body };
        if (store is "register" or "transaction")
            request.Headers.Add(NodeHttp.KeyHeader, $"{number}");
        var reply = await NodeHttp.Shared.SendAsync(LabCredentials.Authorize(request), TryTimeout, CancellationToken.None);
        return reply.IsDone ? null : reply.Error;
    }
}
