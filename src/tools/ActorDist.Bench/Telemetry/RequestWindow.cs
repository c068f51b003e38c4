using System.Diagnostics;
using ActorDist.Bench.Registers;
using ActorDist.Bench.Registers.Loads;
using ActorDist.Bench.Registers.Nodes;
using ActorDist.Client;

namespace ActorDist.Bench.Telemetry;

/// <summary>Closed-loop clients, spread over the nodes, that submit scaling requests.</summary>
internal sealed class RequestWindow(IReadOnlyList<ISystemMember> members, int clients) : IDisposable
{
    private readonly NodeConnection[] _nodes = [.. members.Select(member => new NodeConnection(member.Address))];

    /// <summary>Measures one window.</summary>
    public async Task<RequestSample> MeasureAsync(TimeSpan time, CancellationToken cancellation)
    {
        var before = MemberCpu.Of(members);
        var from = Stopwatch.GetTimestamp();
        var to = from + (long)(time.TotalSeconds * Stopwatch.Frequency);
        var meters = await Task.WhenAll(Enumerable.Range(0, clients).Select(client => Task.Run(() => WorkAsync(client, from, to, cancellation), cancellation)));
        var processor = MemberCpu.Of(members) - before;
        var sum = new LoadMeter(from, to);
        foreach (var meter in meters)
            sum.Add(meter);
        return new RequestSample(
            sum.InWindow / time.TotalSeconds, processor.TotalMicroseconds / Math.Max(1, sum.Done), sum.Failed + sum.Unknown, sum.FirstError);
    }

    public void Dispose()
    {
        foreach (var node in _nodes)
            node.Dispose();
    }

    private async Task<LoadMeter> WorkAsync(int client, long from, long to, CancellationToken cancellation)
    {
        var meter = new LoadMeter(from, to);
        var node = _nodes[client % _nodes.Length];
        for (var began = Stopwatch.GetTimestamp(); began < to; began = Stopwatch.GetTimestamp())
        {
            var request = ScalingGroups.Submission($"{Guid.NewGuid():N}", "web", change: 1);
            var reply = await node.ChangeAsync(request, seen: null, cancellation);
            meter.Record(began, Stopwatch.GetTimestamp(), reply);
        }

        return meter;
    }
}

/// <summary>One cluster's results in one window.</summary>
/// <param name="PerSecond">Successful requests per second.</param>
/// <param name="ProcessorMicroseconds">Total node CPU time per request.</param>
/// <param name="Failed">Requests that failed or had an unknown outcome.</param>
/// <param name="FirstError">The first error.</param>
internal sealed record RequestSample(double PerSecond, double ProcessorMicroseconds, long Failed, string? FirstError);
