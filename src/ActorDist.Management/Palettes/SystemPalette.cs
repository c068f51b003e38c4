using ActorDist.Management.Palettes;
using Akka.Actor;

namespace ActorDist.Cluster.Commands.Palettes;

/// <summary>The palette <c>system</c>: this node's process.</summary>
public sealed class SystemPalette() : CommandPaletteHandler(Definition)
{
    /// <summary>The commands of <c>system</c>.</summary>
    public static CommandPalette Definition { get; } = new("system", "this node's process and its settings",
    [
        new CommandDefinitionBuilder().WithName("uptime").WithDescription("shows the actor system's uptime").Build(),
        new CommandDefinitionBuilder().WithName("version").WithDescription("versions of ActorDist, Akka.NET and .NET").Build(),
        new CommandDefinitionBuilder().WithName("config").WithDescription("shows the effective settings under a path, with secrets masked")
            .WithArgument(b => b.WithName("path").WithDescription("a HOCON path (default: all settings)")
                .WithSwitch("-p").WithSwitch("-P").WithSwitch("--path")
                .WithDefaultValues("", "actordist", "akka.cluster", "petabridge.cmd")).Build(),
    ]);

    /// <inheritdoc/>
    public override Props HandlerProps => Props.Create(() => new SystemCommands());
}
