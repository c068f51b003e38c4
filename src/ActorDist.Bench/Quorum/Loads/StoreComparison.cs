using ActorDist.Bench.Quorum.Doors;
using ActorDist.Bench.Registers;
using ActorDist.Bench.Registers.Loads;
using ActorDist.Bench.Registers.Nodes;
using ActorDist.Bench.Registers.Output;

namespace ActorDist.Bench.Quorum.Loads;

/// <summary>
/// The quorum store beside Akka.DistributedData: each has three fresh nodes of the same program, and they take <see cref="Turns"/>.
/// </summary>
/// <param name="load">How long and with how many keys.</param>
/// <param name="rounds">How often.</param>
/// <param name="profile">The settings of every node.</param>
/// <param name="settings">Settings over the profile.</param>
/// <param name="timeline">Where to show what was measured.</param>
internal sealed class StoreComparison(LoadOptions load, int rounds, string profile, IReadOnlyList<string> settings, BenchTimeline timeline)
{
    private const string Other = "akka-ddata";

    /// <summary>DistributedData's keys are on disk, by the node's own storage, and its registers have a door.</summary>
    private static readonly string[] DistributedDataSettings =
        ["actordist.benchmark.distributed-data=on", """akka.cluster.distributed-data.durable.keys=["bench-*"]"""];

    /// <summary>Another build's node program. If set, its quorum store is the baseline instead of DistributedData.</summary>
    public string? Beside { get; init; }

    /// <summary>Measures; rows in the order of the workloads.</summary>
    public async Task<IReadOnlyList<StoreRow>> RunAsync(CancellationToken cancellation)
    {
        var measured = await new Turns([SystemNames.Ours, Beside is null ? Other : SystemNames.Other], Create, load, rounds, timeline).MeasureAsync(StoreWorkload.All, Connect, cancellation);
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
            ? new StoreRun(members, new DoorRing(members, node => new DistributedDataDoor(node)), siblings: null, load, progress)
            : new StoreRun(
                members, new DoorRing(members, node => new QuorumDoor(node, "lww")), new DoorRing(members, node => new QuorumDoor(node, "bench", contexts)), load, progress);
    }
}
