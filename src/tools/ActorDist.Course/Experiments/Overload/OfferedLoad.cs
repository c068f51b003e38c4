using System.Collections.Concurrent;
using System.Diagnostics;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Requests;
using ActorDist.Verification.Histories;

namespace ActorDist.Course.Experiments.Overload;

/// <summary>Scaling requests for ten groups, from clients that wait five seconds and never retry.</summary>
/// <param name="nodes">The nodes to call, round-robin.</param>
/// <param name="audit">Checks a sample of the requests, which go to groups of their own.</param>
internal sealed class OfferedLoad(IReadOnlyList<NodeProcess> nodes, ScalingAudit? audit) : IDisposable
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    private const int Clients = 192, Groups = 10, MaxOpen = 45_000;
    private const int AuditEvery = 41, AuditedPerGroup = 500;

    private readonly Dictionary<NodeProcess, List<LoadConnection>> _connections = nodes.ToDictionary(node => node, _ => new List<LoadConnection>());
    private readonly string _prefix = Random.Shared.GetHexString(8);
    private readonly ConcurrentQueue<(OperationOutcome Outcome, double Ms)> _answers = [];
    private readonly bool[] _exists = new bool[Groups];
    private int _sent;
    private int _open;

    public IReadOnlyList<NodeProcess> Nodes { get; set; } = nodes;

    /// <summary>Each client waits for its answer before it sends again, so this finds the capacity.</summary>
    public Task<Window> SaturateAsync(int seconds, CancellationToken cancellation) => MeasureAsync(clock =>
        Task.WhenAll(Enumerable.Range(0, Clients).Select(async _ =>
        {
            while (clock.Elapsed.TotalSeconds < seconds)
                await SendAsync(cancellation);
        })));

    /// <summary>Sends at a fixed rate without waiting for answers. Answers that come later count for the next window.</summary>
    public Task<Window> OfferAsync(double perSecond, int seconds, CancellationToken cancellation) => MeasureAsync(async clock =>
    {
        for (var due = 0; clock.Elapsed.TotalSeconds is var now && now < seconds; await Task.Delay(10, cancellation))
        {
            for (; due < now * perSecond; due++)
            {
                if (Volatile.Read(ref _open) < MaxOpen)
                    _ = SendAsync(cancellation);
            }
        }
    });

    /// <summary>The outcome of this one attempt: it has failed only if admission control rejected it.</summary>
    public async Task<OperationOutcome> SubmitAsync(NodeProcess node, ScalingRequest request)
    {
        var json = $$"""{"groupId":"{{request.GroupId}}","change":{{request.Change}}}""";
        ReadOnlySpan<byte> answer = await ConnectionTo(node).PutAsync($"/v1/requests/{request.RequestId}", json, Timeout);
        return answer.IndexOf("\"outcome\":\"executed\""u8) >= 0 ? OperationOutcome.Ok
            : answer.IndexOf("did not start this attempt"u8) >= 0 ? OperationOutcome.Failed
            : OperationOutcome.Unknown;
    }

    public void Dispose()
    {
        foreach (var connection in _connections.Values.SelectMany(each => each))
            connection.Dispose();
    }

    public Task DrainAsync(CancellationToken cancellation) =>
        ExperimentCluster.UntilAsync(_ => Task.FromResult(Volatile.Read(ref _open) == 0), "every request has ended", cancellation);

    private LoadConnection ConnectionTo(NodeProcess node)
    {
        var pool = _connections[node];
        lock (pool)
        {
            pool.RemoveAll(connection => connection.IsClosed);
            if (pool.Find(connection => !connection.IsFull) is not { } free)
                pool.Add(free = new LoadConnection(node.Spec.Http2));
            return free;
        }
    }

    private async Task<Window> MeasureAsync(Func<Stopwatch, Task> send)
    {
        _answers.Clear();
        var (clock, before) = (Stopwatch.StartNew(), _sent);
        await send(clock);
        var (seconds, answers) = (clock.Elapsed.TotalSeconds, _answers.ToLookup(answer => answer.Outcome, answer => answer.Ms));
        var done = answers[OperationOutcome.Ok].Order().ToList();
        return new Window(
            (_sent - before) / seconds, done.Count / seconds, answers[OperationOutcome.Failed].Count() / seconds, done is [] ? null : done[done.Count * 99 / 100]);
    }

    private async Task SendAsync(CancellationToken cancellation)
    {
        cancellation.ThrowIfCancellationRequested();
        Interlocked.Increment(ref _open);
        var (number, began, targets) = (Interlocked.Increment(ref _sent), Stopwatch.GetTimestamp(), Nodes);
        var (id, isSampled) = ($"{_prefix}-{number}", number % AuditEvery == 0);
        var group = number % Groups;

        // Only an addition creates a group, so removals wait until one has succeeded.
        var removes = _exists[group] && number / Groups % 2 == 1;
        var request = isSampled
            ? new ScalingRequest(id, $"sample/{_prefix}-{number / AuditEvery / AuditedPerGroup}", 1)
            : new ScalingRequest(id, $"load/g{group}", removes ? -1 : 1);
        var checker = isSampled ? audit : null;
        checker?.Sent(request);
        var outcome = await SubmitAsync(targets[number % targets.Count], request);
        checker?.Ended(request, outcome);
        if (!isSampled && outcome == OperationOutcome.Ok)
            _exists[group] = true;
        _answers.Enqueue((outcome, Stopwatch.GetElapsedTime(began).TotalMilliseconds));
        Interlocked.Decrement(ref _open);
    }

    /// <summary>Request rates per second, and the p99 latency of executed requests.</summary>
    public sealed record Window(double Offered, double Goodput, double Rejected, double? P99Ms)
    {
        public bool IsNormal => Offered > 0 && Goodput >= 0.9 * Offered;
    }
}
