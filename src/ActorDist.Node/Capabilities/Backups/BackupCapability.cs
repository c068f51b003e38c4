using ActorDist.Autoscale.Convergence.Running;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Requests.Records;
using ActorDist.Cluster.Backups;
using ActorDist.Cluster.Backups.Palettes;
using ActorDist.Cluster.Backups.Parts;
using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Storage;
using Akka.Hosting;

namespace ActorDist.Node.Capabilities.Backups;

/// <summary>Adds backup and restore of all cluster data, as one file.</summary>
internal sealed class BackupCapability : Capability
{
    /// <inheritdoc/>
    public override void AddServices(IServiceCollection services, NodeFoundation node) =>
        services.AddBackups().AddSingleton(FolderOf(node)).AddSingleton<BackupJobs>()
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
    public override void AddActors(AkkaConfigurationBuilder akka, IServiceProvider services)
    {
        try
        {
            services.GetRequiredService<BackupFolder>().DeleteUnfinished();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            services.GetRequiredService<ILogger<BackupCapability>>().LogWarning("Cannot delete an unfinished backup: {Error}", e.Message);
        }

        akka.AddBackups();
    }

    /// <inheritdoc/>
    public override IEnumerable<CommandPaletteHandler> Palettes(IServiceProvider services) =>
        [new BackupPalette(services.GetRequiredService<IBackups>(), services.GetRequiredService<BackupFolder>())];

    /// <inheritdoc/>
    public override void MapRoutes(IEndpointRouteBuilder routes) => routes.MapBackupRoutes();

    private static BackupFolder FolderOf(NodeFoundation node) => new(node.Directory.Path)
    {
        KeepFree = NodeStorageOptions.FromConfig(node.Settings.Config.GetConfig("actordist.storage")).KeepFree,
    };
}
