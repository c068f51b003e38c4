using ActorDist.Cluster.Commands;
using Akka.Actor;

namespace ActorDist.Cluster.Registers.Palettes;

/// <summary>The <c>replicas</c> palette, which shows and changes the replica set.</summary>
internal sealed class ReplicasPalette(IReplicas replicas) : CommandPaletteHandler(Definition)
{
    /// <summary>The commands of <c>replicas</c>.</summary>
    public static CommandPalette Definition { get; } = new("replicas", "the replica set, which changes only by operator command",
    [
        new CommandDefinitionBuilder().WithName("show").WithDescription("shows the replica set and the status of each node").Build(),
        new CommandDefinitionBuilder().WithName("replace")
            .WithDescription("replaces a replica online; the change continues after Ctrl+C")
            .WithArgument(b => b.WithName("old").WithDescription("the replica to remove, which may be down")
                .WithSwitch("-o").WithSwitch("-O").WithSwitch("--old").IsMandatory(true).WithDefaultValue("n4"))
            .WithArgument(b => b.WithName("with").WithDescription("the node to add (default: the same name on a new disk)")
                .WithSwitch("-w").WithSwitch("-W").WithSwitch("--with"))
            .WithArgument(Force).IsStreaming().Build(),
        new CommandDefinitionBuilder().WithName("add")
            .WithDescription("adds replicas online; the change continues after Ctrl+C")
            .WithArgument(b => Nodes(b, "a running node to add; may be repeated")).IsStreaming().Build(),
        new CommandDefinitionBuilder().WithName("remove")
            .WithDescription("removes replicas online; the change continues after Ctrl+C")
            .WithArgument(b => Nodes(b, "a replica to remove, which may be down; may be repeated"))
            .WithArgument(Force).IsStreaming().Build(),
        new CommandDefinitionBuilder().WithName("cancel")
            .WithDescription("cancels the change in progress, for example if a new replica has died").IsStreaming().Build(),
        new CommandDefinitionBuilder().WithName("progress").WithDescription(
            "shows the phase of the current change and the progress of each copy").Build(),
    ]);

    /// <inheritdoc />
    public override Props HandlerProps => Props.Create(() => new ReplicasCommands(replicas));

    private static void Force(ArgumentDefinitionBuilder argument) => argument.WithName("force")
        .WithDescription("proceeds even if the silent replicas may hold every copy of an acknowledged write")
        .WithSwitch("--force").IsFlag();

    private static void Nodes(ArgumentDefinitionBuilder argument, string description) =>
        argument.WithName("node").WithDescription(description).WithSwitch("-n").WithSwitch("-N").WithSwitch("--node")
            .IsMandatory(true).AllowMultiple(true).WithDefaultValue("n6");
}
