using ActorDist.Management.Palettes;
using Akka.Actor;

namespace ActorDist.Cluster.Commands.Palettes;

/// <summary>The palette <c>log</c>, which shows live and recent log events.</summary>
/// <param name="threshold">The node's minimum log level, or null if it cannot be changed.</param>
public sealed class LogPalette(ILogThreshold? threshold = null) : CommandPaletteHandler(Definition)
{
    private IActorRef _memory = ActorRefs.Nobody;

    /// <summary>A palette that cannot change the log level.</summary>
    public LogPalette()
        : this(threshold: null)
    {
    }

    /// <summary>The commands of <c>log</c>.</summary>
    public static CommandPalette Definition { get; } = new("log", "the log of this node",
    [
        new CommandDefinitionBuilder().WithName("tail").WithDescription("log events as they happen, until Ctrl+C")
            .WithArgument(b => b.WithName("level").WithDescription("lowest level shown: info, warning or error")
                .WithSwitch("-l").WithSwitch("-L").WithSwitch("--level").WithDefaultValues("info", "warning", "error"))
            .IsStreaming().Build(),
        new CommandDefinitionBuilder().WithName("peek").WithDescription("the last log events, oldest first")
            .WithArgument(b => b.WithName("count").WithDescription($"number of events, 1 to {LogMemory.Capacity}")
                .WithSwitch("-n").WithSwitch("-N").WithSwitch("--count").WithDefaultValues("20", "100")).Build(),
        new CommandDefinitionBuilder().WithName("level").WithDescription("shows the log level, or sets it until the next restart")
            .WithArgument(b => b.WithName("level").WithDescription("debug, info, warning or error")
                .WithSwitch("-l").WithSwitch("-L").WithSwitch("--level")).Build(),
    ]);

    /// <inheritdoc/>
    public override Props HandlerProps => Props.Create(() => new LogCommands(_memory, threshold));

    /// <inheritdoc/>
    public override void OnRegister(ActorSystem system) => _memory = system.ActorOf(LogMemory.Props(), LogMemory.ActorName);
}
