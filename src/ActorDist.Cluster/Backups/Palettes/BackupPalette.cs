using ActorDist.Cluster.Commands;
using Akka.Actor;

namespace ActorDist.Cluster.Backups.Palettes;

/// <summary>The <c>backup</c> palette, which saves all cluster data to one file and restores it.</summary>
internal sealed class BackupPalette(IBackups backups, BackupFolder folder) : CommandPaletteHandler(Definition)
{
    /// <summary>The commands of <c>backup</c>.</summary>
    public static CommandPalette Definition { get; } = new("backup", "back up and restore the cluster; files are on the node's machine",
    [
        new CommandDefinitionBuilder().WithName("create")
            .WithDescription("writes a backup of the whole cluster; with a bare name, pbm moves it to the current folder")
            .WithArgument(File)
            .WithArgument(partial => partial.WithName("allow-partial").WithSwitch("--allow-partial").IsFlag()
                .WithDescription("keeps the backup even if a node did not take part, so that writes may be missing"))
            .WithArgument(Keep)
            .IsStreaming().Build(),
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
            .WithDescription("takes the restored groups' servers over from the backup's cluster if the sizes match; resend requests first")
            .WithArgument(adopt => adopt.WithName("adopt").WithSwitch("--adopt").IsFlag()
                .WithDescription("keeps the servers that run: adjusts sizes and limits, and moves orphans to the new group of their name"))
            .WithArgument(unmarked => unmarked.WithName("adopt-unmarked").WithSwitch("--adopt-unmarked").IsFlag()
                .WithDescription("like --adopt, and also moves orphans without a cluster ID; check first that no other cluster uses them"))
            .WithArgument(force => force.WithName("force").WithSwitch("--force").IsFlag()
                .WithDescription("skips the comparison: groups create and delete servers to reach their sizes, and orphans keep running"))
            .Build(),
        new CommandDefinitionBuilder().WithName("download")
            .WithDescription("moves a backup from the node's 'backups' folder to this machine")
            .WithArgument(LocalFile)
            .WithArgument(Keep)
            .WithArgument(offset => offset.WithName("offset").WithSwitch("--offset")
                .WithDescription("set by pbm: where the next part begins"))
            .Build(),
        new CommandDefinitionBuilder().WithName("upload")
            .WithDescription("copies a backup from this machine to the node's 'backups' folder")
            .WithArgument(LocalFile)
            .WithArgument(size => size.WithName("size").WithSwitch("--size")
                .WithDescription("set by pbm: the file's length, with the first part"))
            .WithArgument(data => data.WithName("data").WithSwitch("--data").WithDescription("set by pbm: the next part, in Base64"))
            .Build(),
        new CommandDefinitionBuilder().WithName("list").WithDescription("lists the files in the node's 'backups' folder").Build(),
        new CommandDefinitionBuilder().WithName("delete").WithDescription("deletes a file from the node's 'backups' folder")
            .WithArgument(file => file.WithName("file").WithDescription("its name")
                .WithSwitch("-f").WithSwitch("-F").WithSwitch("--file").IsMandatory(true).WithDefaultValue("monday.backup"))
            .WithArgument(hash => hash.WithName("sha256").WithSwitch("--sha256")
                .WithDescription("the hash of your copy, in hexadecimal; a file that differs is not deleted"))
            .Build(),
    ]);

    /// <inheritdoc />
    public override Props HandlerProps => Props.Create(() => new BackupCommands(backups, folder));

    private static void Keep(ArgumentDefinitionBuilder argument) => argument.WithName("keep").WithSwitch("--keep").IsFlag()
        .WithDescription("leaves the node's file in place after pbm has copied it");

    private static void LocalFile(ArgumentDefinitionBuilder argument) => argument.WithName("file")
        .WithDescription("a path on this machine; the node's copy has the same file name, and neither is ever replaced")
        .WithSwitch("-f").WithSwitch("-F").WithSwitch("--file").IsMandatory(true).WithDefaultValue("monday.backup");

    private static void File(ArgumentDefinitionBuilder argument) => argument.WithName("file")
        .WithDescription("an absolute path, or a name in the 'backups' folder of the node's data directory")
        .WithSwitch("-f").WithSwitch("-F").WithSwitch("--file").IsMandatory(true).WithDefaultValue("monday.backup");
}
