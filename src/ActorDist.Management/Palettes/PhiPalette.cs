using ActorDist.Cluster.Commands;
using Akka.Actor;

namespace ActorDist.Management.Palettes;

/// <summary>The palette <c>phi</c>, which shows this node's failure detector.</summary>
internal sealed class PhiPalette() : CommandPaletteHandler(Definition)
{
    /// <summary>The commands of <c>phi</c>.</summary>
    public static CommandPalette Definition { get; } = new("phi", "this node's phi accrual failure detector",
    [
        new CommandDefinitionBuilder().WithName("show").WithDescription("shows the current phi of every other member").Build(),
        new CommandDefinitionBuilder().WithName("tail").WithDescription("phi of every other member at an interval, until Ctrl+C")
            .WithArgument(b => b.WithName("interval").WithDescription("time between two readings, 100ms to 1m")
                .WithSwitch("-i").WithSwitch("-I").WithSwitch("--interval").WithDefaultValues("1s", "200ms"))
            .IsStreaming().Build(),
    ]);

    /// <inheritdoc/>
    public override Props HandlerProps => Props.Create(() => new PhiCommands());
}
