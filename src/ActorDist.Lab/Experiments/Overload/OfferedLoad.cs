using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using ActorDist.Client;
using ActorDist.Testbed.Clients;
using ActorDist.Testbed.Processes;
using ActorDist.Testbed.Requests;
using ActorDist.Verification.Histories;

namespace ActorDist.Lab.Experiments.Overload;

/// <summary>Scaling requests for ten groups, from clients that wait five seconds and never retry.</summary>
/// <param name="nodes">Get the requests in turn.</param>
/// <param name="audit">Checks a sample of the requests, which go to groups of their own.</param>
internal sealed class OfferedLoad(IReadOnlyList<NodeProcess> nodes, ScalingAudit? audit)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    private const int Clients = 192, Groups = 10, MaxOpen = 12_000;
    private const int AuditEvery = 41, AuditedPerGroup = 500;

    /// <summary>With HTTP/1.1, each waiting request would need a connection, and the load would consist of TLS handshakes.</summary>
    private static readonly SingleRequests Http2 = new(
        new SocketsHttpHandler { SslOptions = LabCredentials.ClientOptions(), EnableMultipleHttp2Connections = true }, HttpVersion.Version20);

    private readonly string _prefix = Random.Shared.GetHexString(8);
    private readonly ConcurrentQueue<(SubmitOutcome Outcome, double Ms)> _answers = [];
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

    public static async Task<SubmitReply> SubmitAsync(NodeProcess node, ScalingRequest request, CancellationToken cancellation)
    {
        using var message = new HttpRequestMessage(HttpMethod.Put, new Uri(node.Spec.Http2, $"v1/requests/{request.RequestId}"));
        message.Content = NodeHttp.Json(new { request.GroupId, request.Change });
        return SubmitReply.Of(await Http2.SendAsync(LabCredentials.Authorize(message), Timeout, cancellation));
    }

    public Task DrainAsync(CancellationToken cancellation) =>
        ExperimentCluster.UntilAsync(_ => Task.FromResult(Volatile.Read(ref _open) == 0), "every request has ended", cancellation);

    private async Task<Window> MeasureAsync(Func<Stopwatch, Task> send)
    {
        _answers.Clear();
        var (clock, before) = (Stopwatch.StartNew(), _sent);
        await send(clock);
        var (seconds, answers) = (clock.Elapsed.TotalSeconds, _answers.ToLookup(answer => answer.Outcome, answer => answer.Ms));
        var done = answers[SubmitOutcome.Executed].Order().ToList();
        return new Window(
            (_sent - before) / seconds, done.Count / seconds, answers[SubmitOutcome.Failed].Count() / seconds, done is [] ? null : done[done.Count * 99 / 100]);
    }

    private async Task SendAsync(CancellationToken cancellation)
    {
        Interlocked.Increment(ref _open);
        var (number, began, targets) = (Interlocked.Increment(ref _sent), Stopwatch.GetTimestamp(), Nodes);
        var (id, isSampled) = ($"{_prefix}-{number}", number % AuditEvery == 0);
        var request = isSampled
            ? new ScalingRequest(id, $"sample/{_prefix}-{number / AuditEvery / AuditedPerGroup}", 1)
            : new ScalingRequest(id, $"load/g{number % Groups}", number / Groups % 2 == 0 ? 1 : -1);
        var checker = isSampled ? audit : null;
        checker?.Sent(request);
        var reply = await SubmitAsync(targets[number % targets.Count], request, cancellation);

        // This was the only attempt, so a rejected request must have had no effect.
        var outcome = reply.Error?.Contains("did not start this attempt", StringComparison.Ordinal) == true ? SubmitOutcome.Failed : reply.Outcome;
        checker?.Ended(request, outcome switch
        {
            SubmitOutcome.Executed => OperationOutcome.Ok,
            SubmitOutcome.Unknown => OperationOutcome.Unknown,
            _ => OperationOutcome.Failed,
        });
        _answers.Enqueue((outcome, Stopwatch.GetElapsedTime(began).TotalMilliseconds));
        Interlocked.Decrement(ref _open);
    }

    /// <summary>Requests per second, and the 99th percentile of the executed ones.</summary>
    public sealed record Window(double Offered, double Goodput, double Rejected, double? P99Ms)
    {
        public bool IsNormal => Offered > 0 && Goodput >= 0.9 * Offered;
    }
}
