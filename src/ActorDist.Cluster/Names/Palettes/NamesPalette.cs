using ActorDist.Cluster.Commands;
using Akka.Actor;

namespace ActorDist.Cluster.Names.Palettes;

/// <summary>The <c>names</c> palette, which lists existing objects by name.</summary>
internal sealed class NamesPalette(ExistingNames names) : CommandPaletteHandler(Definition)
{
    /// <summary>The maximum page size.</summary>
    public const int MaxNames = 1000;

    /// <summary>The commands of <c>names</c>.</summary>
    public static CommandPalette Definition { get; } = new("names", "lists existing names, as used by Tab completion",
    [
        new CommandDefinitionBuilder().WithName("list").WithDescription("names of a kind: names list -k lock -b dep")
            .WithArgument(b => b.WithName("kind").WithDescription("the kind of object to list").WithSwitch("-k").WithSwitch("-K").WithSwitch("--kind").IsMandatory(true)
                .WithDefaultValues(
                    [.. KeyNames.Kinds, ExistingNames.AnyKey, "crdt", "scaling-group", "policy:acme/web", "tenant", "request", "node", "address", "region"]))
            .WithArgument(b => b.WithName("begins").WithDescription("only names with this prefix").WithSwitch("-b").WithSwitch("-B").WithSwitch("--begins"))
            .WithArgument(b => b.WithName("after").WithDescription("continue after this name, the last of the previous page")
                .WithSwitch("-a").WithSwitch("-A").WithSwitch("--after"))
            .WithArgument(b => b.WithName("count").WithDescription($"page size, 1 to {MaxNames}")
                .WithSwitch("-n").WithSwitch("-N").WithSwitch("--count").WithDefaultValues("100")).Build(),
    ]);

    /// <inheritdoc/>
    public override Props HandlerProps => Props.Create(() => new NamesCommands(names));
}
