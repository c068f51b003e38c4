using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Events.Gathering;
using Akka.Actor;

namespace ActorDist.Cluster.Events.Palettes;

/// <summary>The <c>events</c> palette, which streams the events of the whole cluster.</summary>
internal sealed class EventsPalette(GatheredEvents gathered) : CommandPaletteHandler(Definition)
{
    /// <summary>The commands of <c>events</c>.</summary>
    public static CommandPalette Definition { get; } = new("events", "the event stream of the whole cluster",
    [
        new CommandDefinitionBuilder().WithName("tail").WithDescription("events of all nodes as they happen, until Ctrl+C")
            .WithArgument(b => b.WithName("kinds").WithDescription("only these kinds or families, e.g. member,shard-recovered")
                .WithSwitch("-k").WithSwitch("-K").WithSwitch("--kinds"))
            .WithArgument(b => b.WithName("since").WithDescription("only events this recent, 0s to 1h; 0s begins now")
                .WithSwitch("-s").WithSwitch("-S").WithSwitch("--since").WithDefaultValues("0s", "30s"))
            .WithArgument(b => b.WithName("after").WithDescription("resume after this event ID from /events")
                .WithSwitch("-a").WithSwitch("-A").WithSwitch("--after"))
            .IsStreaming().Build(),
        new CommandDefinitionBuilder().WithName("kinds").WithDescription("lists the event kinds").Build(),
    ]);

    /// <inheritdoc/>
    public override Props HandlerProps => Props.Create(() => new EventsCommands(gathered));
}
