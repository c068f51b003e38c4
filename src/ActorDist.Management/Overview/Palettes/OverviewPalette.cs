using ActorDist.Cluster.Commands;
using Akka.Actor;

namespace ActorDist.Management.Overview.Palettes;

/// <summary>The palette <c>overview</c>: every node at a glance.</summary>
/// <param name="overview">The reports of all nodes.</param>
internal sealed class OverviewPalette(ClusterOverview overview) : CommandPaletteHandler(Definition)
{
    /// <summary>The commands of <c>overview</c>.</summary>
    public static CommandPalette Definition { get; } = new("overview", "every node at a glance; `pbm top` draws it",
    [
        new CommandDefinitionBuilder().WithName("tail").WithDescription("one row per node at an interval, until Ctrl+C")
            .WithArgument(b => b.WithName("interval").WithDescription("the refresh interval, 500ms to 1m")
                .WithSwitch("-i").WithSwitch("-I").WithSwitch("--interval").WithDefaultValues("1s", "500ms"))
            .IsStreaming().Build(),
    ]);

    /// <inheritdoc/>
    public override Props HandlerProps => Props.Create(() => new OverviewCommands(overview));
}
