using ActorDist.Bench.Quorum.Endpoints;
using ActorDist.Bench.Registers;
using ActorDist.Bench.Registers.Loads;
using ActorDist.Bench.Registers.Nodes;
using ActorDist.Bench.Registers.Output;

namespace ActorDist.Bench.Quorum.Loads;

/// <summary>
/// Compares the quorum store with Akka.DistributedData, each on three fresh nodes, in <see cref="AlternatingWindows{TSystem}"/>.
/// </summary>
internal sealed class StoreComparison(LoadOptions load, int rounds, string profile, IReadOnlyList<string> settings, BenchTimeline timeline)
{
    private const string Other = "akka-ddata";

    /// <summary>Enables the benchmark endpoint for DistributedData, and makes its keys durable in the node's own storage.</summary>
    private static readonly string[] DistributedDataSettings =
        ["actordist.benchmark.distributed-data=on", """akka.cluster.distributed-data.durable.keys=["bench-*"]"""];

    /// <summary>Another build's node program. If set, its quorum store is the baseline instead of DistributedData.</summary>
    public string? Beside { get; init; }

    /// <summary>Runs the benchmark and returns one row per store and workload.</summary>
    public async Task<IReadOnlyList<StoreRow>> RunAsync(CancellationToken cancellation)
    {
        string[] names = [SystemNames.Ours, Beside is null ? Other : SystemNames.Other];
        var measured = await new AlternatingWindows<ISystemUnderTest>(names, Create, load, rounds, timeline)
            .MeasureAsync(StoreWorkload.All, Connect, cancellation);
        return
        [
            .. measured.OrderBy(windows => IsOther(windows.Key.System)).Select(windows => new StoreRow(
                windows.Key.Workload.Name,
                IsOther(windows.Key.System) ? StoreNames.DistributedData : (windows.Key.Workload.HasSiblings ? StoreNames.Siblings : StoreNames.LastWriteWins)
                    + (windows.Key.System is SystemNames.Other ? StoreNames.OtherBuild : ""),
                Measurement.MedianOf([.. windows]),
                [.. windows.Select(window => window.OpsPerSecond)])),
        ];
    }

    private static bool IsOther(string system) => string.Equals(system, Other, StringComparison.Ordinal);

    private NodeSystem Create(string name, string[] more) =>
        new(profile, [.. more, .. settings, .. IsOther(name) ? DistributedDataSettings : []], name is SystemNames.Other ? Beside : null) { Name = name };

    private StoreRun Connect(ISystemUnderTest system, IProgress<string> progress)
    {
        var (members, contexts) = (system.Members, new KnownContexts());
        return IsOther(system.Name)
            ? new StoreRun(members, new EndpointRing(members, node => new DistributedDataEndpoint(node)), siblings: null, load, progress)
            : new StoreRun(
                members, new EndpointRing(members, node => new QuorumEndpoint(node, "lww")), new EndpointRing(members, node => new QuorumEndpoint(node, "bench", contexts)), load, progress);
    }
}
