using ActorDist.Cluster.Commands;
using Akka.Actor;

namespace ActorDist.Cluster.Backups.Palettes;

/// <summary>The <c>backup</c> palette, which saves all cluster data to one file and restores it.</summary>
public sealed class BackupPalette(IBackups backups, BackupFolder folder) : CommandPaletteHandler(Definition)
{
    /// <summary>The commands of <c>backup</c>.</summary>
    public static CommandPalette Definition { get; } = new("backup", "back up and restore the cluster; files are on the node's machine",
    [
        new CommandDefinitionBuilder().WithName("create").WithDescription("writes a backup of the whole cluster while clients keep writing")
            .WithArgument(File).IsStreaming().Build(),
        new CommandDefinitionBuilder().WithName("check").WithDescription("verifies that this node can restore a backup, and shows its time and size")
            .WithArgument(File).IsStreaming().Build(),
        new CommandDefinitionBuilder().WithName("restore")
            .WithDescription("restores the keys that the cluster lacks; by default, later writes and deletions stay")
            .WithArgument(File)
            .WithArgument(key => key.WithName("key").WithSwitch("-k").WithSwitch("-K").WithSwitch("--key").AllowMultiple(true)
                .WithDescription("restores only this key, even if it was deleted: register/town, queue/orders, quorum/cart/alice"))
            .WithArgument(prefix => prefix.WithName("prefix").WithSwitch("--prefix").AllowMultiple(true)
                .WithDescription("like --key, for all keys that start with this text: quorum/cart/"))
            .WithArgument(overwrite => overwrite.WithName("overwrite").WithSwitch("--overwrite").IsFlag()
                .WithDescription("also replaces newer values of registers, counters, queues and quorum store objects"))
            .WithArgument(dry => dry.WithName("dry-run").WithSwitch("--dry-run").IsFlag()
                .WithDescription("lists the keys and cloud servers that would change, and changes nothing"))
            .IsStreaming().Build(),
        new CommandDefinitionBuilder().WithName("finish")
            .WithDescription("lets restored scaling groups create and delete servers again; run it after clients have resent their requests")
            .WithArgument(force => force.WithName("force").WithSwitch("--force").IsFlag()
                .WithDescription("finishes even if a group would delete servers"))
            .Build(),
    ]);

    /// <inheritdoc />
    public override Props HandlerProps => Props.Create(() => new BackupCommands(backups, folder));

    private static void File(ArgumentDefinitionBuilder argument) => argument.WithName("file")
        .WithDescription("an absolute path, or a name in the 'backups' folder of the node's data directory")
        .WithSwitch("-f").WithSwitch("-F").WithSwitch("--file").IsMandatory(true).WithDefaultValue("monday.backup");
}
