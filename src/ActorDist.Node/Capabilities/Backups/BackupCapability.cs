using ActorDist.Autoscale.Convergence.Running;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Requests.Records;
using ActorDist.Cluster.Backups;
using ActorDist.Cluster.Backups.Palettes;
using ActorDist.Cluster.Backups.Parts;
using ActorDist.Cluster.Commands;
using Akka.Hosting;

namespace ActorDist.Node.Capabilities.Backups;

/// <summary>Adds backup and restore of all cluster data, as one file.</summary>
internal sealed class BackupCapability : Capability
{
    /// <inheritdoc/>
    public override void AddServices(IServiceCollection services, NodeFoundation node) =>
        services.AddBackups().AddSingleton(new BackupFolder(node.Directory.Path)).AddSingleton<BackupJobs>()
            .AddSingleton<IRestorePreview, GroupRestorePreview>()
            .AddSingleton<CloudComparison>()
            .AddSingleton<IRestoredGroups, GroupAdoption>()
            .AddSingleton(new RecordKind(EffectStateMachine.KindName, ScalingGroupStateMachine.KindName))
            .AddSingleton(new RecordKind(RequestTargetStateMachine.KindName, ScalingGroupStateMachine.KindName))
            .AddSingleton(provider => new RestoredGroups(
                ActivatorUtilities.CreateInstance<RegisterGroupRecords>(provider),
                provider.GetRequiredService<RestoreNotes>(),
                provider.GetRequiredService<CloudComparison>()))
            .AddSingleton<IGroupRecords>(provider => provider.GetRequiredService<RestoredGroups>());

    /// <inheritdoc/>
    public override void AddActors(AkkaConfigurationBuilder akka, IServiceProvider services) => akka.AddBackups();

    /// <inheritdoc/>
    public override IEnumerable<CommandPaletteHandler> Palettes(IServiceProvider services) =>
        [new BackupPalette(services.GetRequiredService<IBackups>(), services.GetRequiredService<BackupFolder>())];

    /// <inheritdoc/>
    public override void MapRoutes(IEndpointRouteBuilder routes) => routes.MapBackupRoutes();
}
