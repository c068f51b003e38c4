using System.Text.Json;
using System.Text.Json.Nodes;
using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;

namespace ActorDist.NodeVerification.Workloads.Crdts;

/// <summary>Concurrent updates and reads at all levels, on one CRDT after another. <see cref="CrdtModel"/> checks every read.</summary>
internal sealed class CrdtClients(WorkloadPlace place, IReadOnlyList<CrdtDefinition> types) : ISoakWorkload
{
    private const int UpdatesPerCrdt = 26;
    private const int Deleted = 409;

    private static readonly TimeSpan Think = TimeSpan.FromMilliseconds(150);
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);
    private static readonly string[] Levels = ["local", "majority", "majority", "all"];

    private readonly Lock _gate = new();
    private readonly List<Crdt> _crdts = [];
    private readonly int _firstType = place.Chance(0).Next(types.Count);
    private bool _isFinished;
    private bool _isRestored;

    public ClientHistory History { get; } = place.History(3);

    public IReadOnlyList<string> Kinds { get; } = ["update", "read"];

    public bool NeedsMajorityOnly => false;

    public bool HasFailed => Findings.HasFailed;

    private ModelFindings Findings => LazyInitializer.EnsureInitialized(ref field, () => new ModelFindings(History));

    public Task RunAsync(CancellationToken stop) => place.EachAsync(History.Clients, Think, StepAsync, stop);

    public async Task FinishAsync(CancellationToken cancellation)
    {
        // Skip CRDTs whose deletion has an unknown outcome, because it may have reached only some parts of a set.
        foreach (var crdt in _crdts.Where(each => each.Deletion is not { Outcome: OperationOutcome.Unknown }))
        {
            var problem = await Polling.UntilNoProblemAsync(() => CompareAsync(crdt), WorkloadPlace.Convergence, Interval, cancellation);
            Findings.Add(crdt.Key, place.Run.Now, problem);
            if (problem is not null)
                break;
        }

        _isFinished = true;
    }

    /// <summary>Repeats the final reads without the later updates. A restore may forget a deleted name.</summary>
    public async Task<string?> CheckRestoredAsync(RestorePoint point)
    {
        _isRestored = true;
        foreach (var crdt in _crdts)
        {
            crdt.Converged = crdt.Converged?.At <= point.CrdtsUntil ? crdt.Converged : null;
            crdt.Deletion = crdt.Deletion?.Call > point.Ended ? null : crdt.Deletion;
            crdt.Updates.RemoveAll(update => update.Call > point.Ended);
            foreach (var sent in crdt.Updates.Append(crdt.Deletion).OfType<CrdtEvent>())
            {
                if (sent.Outcome == OperationOutcome.Ok && sent.Return >= point.CrdtsUntil)
                    (sent.Outcome, sent.Return) = (OperationOutcome.Unknown, long.MaxValue);
            }
        }

        await FinishAsync(CancellationToken.None);
        return HasFailed ? Findings.Judge().Sentence : null;
    }

    public IEnumerable<Judgement> Judge() => [Findings.Judge(_isFinished)];

    private static string Describe(Reply reply) => reply.Status is 200 or 404 ? reply.Json["value"]?.ToJsonString(ClientOperation.Format) ?? "nothing" : reply.Error;

    private async Task StepAsync(int client, ClientRandom random)
    {
        // One client never waits for other nodes, so it keeps updating both sides of a partition.
        var (node, level) = (random.NextNode(place.Nodes.Count), client == 0 ? "local" : Levels[random.Next(Levels.Length)]);
        var (crdt, sent, isLast) = Next(random, node, level);
        if (sent.Update is not { } update)
        {
            if (await ReadAsync(client, crdt, sent) is not { } read)
                return;
            lock (_gate)
                Findings.Add(crdt.Key, sent.Return, Check(crdt, sent, read));
            return;
        }

        var reply = await SendAsync(client, "update", HttpMethod.Post, crdt, sent);
        if (reply.Status is >= 400 and < 500 && !update.HasPrecondition && crdt.Deletion is null)
            Findings.Add(crdt.Key, place.Run.Now, $"{place.Nodes[node].Name} rejected a valid update: {reply.Error}");
        if (isLast && random.Next(6) == 0)
            await SendAsync(client, "delete", HttpMethod.Delete, crdt, crdt.Deletion = new CrdtEvent(node, "majority", place.Run.Now));
        else if (random.Next(UpdatesPerCrdt) == 0)
            await SendAsync(client, "create", HttpMethod.Put, crdt, new CrdtEvent(random.NextNode(place.Nodes.Count), level, place.Run.Now));
    }

    private (Crdt Crdt, CrdtEvent Sent, bool IsLast) Next(Random random, int node, string level)
    {
        lock (_gate)
        {
            if (_crdts is [] or [.., { Updates.Count: UpdatesPerCrdt }])
            {
                var type = types[(_firstType + _crdts.Count) % types.Count];
                _crdts.Add(new Crdt(type, $"{type.Type}/{place.Prefix}-{_crdts.Count}", IsMostlyLocal: random.Next(2) == 0));
            }

            var crdt = _crdts[^1];
            // Use mostly local operations on some CRDTs. The higher levels exchange whole states, which would hide a faulty delta.
            level = crdt.IsMostlyLocal && random.Next(4) > 0 ? "local" : level;
            if (random.Next(3) == 0)
            {
                // Prefer local reads of sets, because a remote read takes 64 messages per node.
                var hasParts = !crdt.Type.IsOperationBased && crdt.Type.Type.EndsWith("set", StringComparison.Ordinal);
                var isLocal = hasParts && random.Next(4) > 0;
                return (crdt, new CrdtEvent(node, isLocal ? "local" : level, place.Run.Now), false);
            }

            crdt.Updates.Add(new CrdtEvent(node, level, place.Run.Now, crdt.Type.Draw(random, crdt.Updates.Count)));
            return (crdt, crdt.Updates[^1], crdt.Updates.Count == UpdatesPerCrdt);
        }
    }

    private async Task<Reply?> ReadAsync(int client, Crdt crdt, CrdtEvent read) =>
        await SendAsync(client, "read", HttpMethod.Get, crdt, read) is var reply && read.Outcome == OperationOutcome.Ok ? reply : null;

    private async Task<Reply> SendAsync(int client, string function, HttpMethod method, Crdt crdt, CrdtEvent sent)
    {
        var (isRead, body) = (method == HttpMethod.Get, JsonSerializer.SerializeToNode(sent.Update?.Body, NodeHttp.Format));
        var at = new Uri(place.Nodes[sent.Node].Spec.Http, $"v1/crdts/{crdt.Key}?{(isRead ? 'r' : 'w')}={(sent.Level is CrdtEvent.Final ? "local" : sent.Level)}");
        Reply reply = null!;
        sent.Outcome = await History.DoAsync(client, function, crdt.Key, body, async () =>
        {
            reply = await NodeHttp.SendAsync(method, at, body is null ? null : NodeHttp.Json(body), Timeout, CancellationToken.None);
            return (isRead && reply.Status is 404 or Deleted ? OperationOutcome.Ok : reply.Known(isRead), isRead || !reply.IsDone ? (JsonNode)Describe(reply) : null);
        });
        if (sent.Outcome == OperationOutcome.Ok)
            sent.Return = place.Run.Now;
        return reply;
    }

    private string? Check(Crdt crdt, CrdtEvent read, Reply reply)
    {
        var problem = reply.Status == Deleted ? (crdt.Deletion?.Call <= read.Return ? null : "it was not deleted")
            : read.Level is CrdtEvent.Final && crdt.Deletion is { Outcome: OperationOutcome.Ok } ? (_isRestored && reply.Status == 404 ? null : "it was deleted")
            : CrdtModel.Check(crdt.Type, place.Faults, crdt.Updates, read, reply.Json["value"]);
        return problem is null ? null : $"a {read.Level} read on {place.Nodes[read.Node].Name} returned {Describe(reply)}: {problem}";
    }

    private async Task<string?> CompareAsync(Crdt crdt)
    {
        string? first = null;
        foreach (var (index, node) in place.Nodes.Index())
        {
            var read = new CrdtEvent(index, CrdtEvent.Final, place.Run.Now);
            var reply = await SendAsync(0, "read", HttpMethod.Get, crdt, read);
            if (read.Outcome != OperationOutcome.Ok)
                return $"{node.Name} does not answer a local read";
            if (Check(crdt, read, reply) is { } problem)
                return problem;
            // Treat a missing CRDT like an empty one, because a CRDT that was created but never updated need not replicate.
            var facts = reply.Json["value"] is { } value ? string.Join(' ', crdt.Type.Facts(value).Where(each => each.Count != 0)) : "";
            if (!string.Equals(first ??= facts, facts, StringComparison.Ordinal))
                return $"{place.Nodes[0].Name} and {node.Name} do not converge";
        }

        // The model allows either order of concurrent updates, but a restore must keep the result that the replicas had agreed on.
        if (crdt.Converged is var (_, before) && !string.Equals(before, first, StringComparison.Ordinal))
            return $"it had converged on '{before}', but was restored as '{first}'";
        crdt.Converged = (place.Run.Now, first);
        return null;
    }

    private sealed record Crdt(CrdtDefinition Type, string Key, bool IsMostlyLocal)
    {
        public List<CrdtEvent> Updates { get; } = [];

        public CrdtEvent? Deletion { get; set; }

        public (long At, string? Facts)? Converged { get; set; }
    }
}
