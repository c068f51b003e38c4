using System.Diagnostics;
using ActorDist.Bench.Quorum.Endpoints;
using ActorDist.Bench.Quorum.Loads;
using ActorDist.Bench.Registers;
using ActorDist.Bench.Registers.Loads;
using ActorDist.Bench.Registers.Nodes;
using ActorDist.Bench.Registers.Output;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;

namespace ActorDist.Bench.Quorum.Siblings;

/// <summary>Makes siblings by puts without context, then resolves them as a client would.</summary>
/// <param name="profile">The settings of every node.</param>
/// <param name="settings">Overrides of the profile.</param>
/// <param name="timeline">Receives progress.</param>
internal sealed class ResolutionRun(string profile, IReadOnlyList<string> settings, BenchTimeline timeline)
{
    private const string Bucket = "conflicts";
    private const int Objects = 1000;
    private const int SiblingCount = 10;

    /// <summary>Unmeasured objects that warm up the JIT.</summary>
    private const int WarmUpObjects = 1000;

    /// <summary>Runs the benchmark.</summary>
    /// <exception cref="ClusterException">A put or get failed.</exception>
    public async Task<ResolutionRow> RunAsync(CancellationToken cancellation)
    {
        await using var system = new NodeSystem(profile, settings);
        return await timeline.ShowAsync("siblings", async progress =>
        {
            await system.StartAsync(progress, cancellation);
            progress.Report($"making {SiblingCount} siblings of each of {Objects:N0} objects");
            using var blind = new EndpointRing(system.Members, node => new QuorumEndpoint(node, Bucket));
            using var seeing = new EndpointRing(system.Members, node => new QuorumEndpoint(node, Bucket, new KnownContexts()));
            int[] keys = [.. Enumerable.Range(0, WarmUpObjects + Objects)];
            for (var i = 0; i < SiblingCount; i++)
                await new ObjectLoad(blind).WriteAsync(keys, cancellation);
            progress.Report("resolving");
            await MeasureAsync(seeing, keys[..WarmUpObjects], cancellation);
            return await MeasureAsync(seeing, keys[WarmUpObjects..], cancellation);
        });
    }

    private static async Task<ResolutionRow> MeasureAsync(EndpointRing endpoints, int[] keys, CancellationToken cancellation)
    {
        var meter = new LoadMeter(0, long.MaxValue);
        var left = 0;
        var value = new byte[BenchKeys.ValueBytes];
        foreach (var number in keys)
        {
            var (endpoint, key) = (endpoints[number], BenchKeys.Name(number));
            var began = Stopwatch.GetTimestamp();
            var seen = Done(await endpoint.GetAsync(key, cancellation));
            var written = Done(await endpoint.PutAsync(key, value, cancellation));
            meter.Record(began, Stopwatch.GetTimestamp(), written);
            // Check the resolution by length. Siblings come as one JSON document, which is longer than a single value.
            var resolved = Done(await endpoints[number + 1].GetAsync(key, cancellation));
            left += seen.Value is { Length: > SiblingCount * BenchKeys.ValueBytes } && resolved.Value is { Length: BenchKeys.ValueBytes } ? 0 : 1;
        }

        return new ResolutionRow(keys.Length, SiblingCount, meter.LatencyMilliseconds(50), meter.LatencyMilliseconds(99), left);
    }

    private static EndpointReply Done(in EndpointReply reply) =>
        reply.Outcome == OperationOutcome.Ok ? reply : throw new ClusterException($"The operation did not succeed: {reply.Error}");
}
