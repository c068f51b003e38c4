using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Commands.Palettes;
using ActorDist.Cluster.Health;
using ActorDist.Management.Commands;
using ActorDist.Management.Palettes;
using Akka.Actor;

namespace ActorDist.Cluster.Monitoring;

/// <summary>The palettes that every node offers, whatever it runs.</summary>
internal static class StandardPalettes
{
    /// <summary>
    /// Creates the <c>actor</c>, <c>cluster</c>, <c>cluster-sharding</c>, <c>log</c>, <c>phi</c> and <c>system</c> handlers for one actor
    /// system.
    /// </summary>
    /// <param name="log">Controls the log level. Null if the level cannot be changed.</param>
    /// <param name="doctor">Serves the doctor and the finalization of an upgrade. Null if the node has neither.</param>
    public static IReadOnlyList<CommandPaletteHandler> Create(ILogThreshold? log = null, ClusterDoctor? doctor = null) =>
    [
        new ActorPalette(),
        new ClusterPalette
        {
            Diagnose = doctor is null ? null : client => Diagnose(doctor, client),
            FinalizeUpgrade = doctor is null ? null : client => FinalizeUpgrade(doctor.Upgrade, client),
        },
        new ShardingPalette(),
        new LogPalette(log),
        new PhiPalette(),
        new SystemPalette(),
    ];

    private static void FinalizeUpgrade(UpgradeFinalizer upgrade, IActorRef client) => _ = upgrade.FinalizeAsync().PipeTo(
        client,
        success: () => new CommandResponse("The upgrade is finalized. Older versions can no longer run.", data: new { Finalized = true }),
        failure: e => new ErroredCommandResponse(e.Message));

    private static void Diagnose(ClusterDoctor doctor, IActorRef client) => _ = doctor.DiagnoseAsync().PipeTo(
        client,
        success: diagnosis =>
        {
            client.Tell(DiagnosisRows.Response(diagnosis));
            return diagnosis.Status == HealthStatus.Ok ? CommandResponse.Empty : new ErroredCommandResponse("");
        },
        failure: e => new ErroredCommandResponse(e.Message));
}
