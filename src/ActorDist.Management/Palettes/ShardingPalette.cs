using ActorDist.Cluster.Commands;
using Akka.Actor;

namespace ActorDist.Management.Palettes;

/// <summary>The palette <c>cluster-sharding</c>, which locates shards and entities across the cluster.</summary>
internal sealed class ShardingPalette() : CommandPaletteHandler(Definition)
{
    /// <summary>The commands of <c>cluster-sharding</c>.</summary>
    public static CommandPalette Definition { get; } = new("cluster-sharding", "the locations of shards and entities",
    [
        new CommandDefinitionBuilder().WithName("list-regions").WithDescription("the region types this node knows").Build(),
        new CommandDefinitionBuilder().WithName("region-stats").WithDescription("shards and entities of a region type on each node, and unallocated shards")
            .WithArgument(RegionArgument).Build(),
        new CommandDefinitionBuilder().WithName("list-shards").WithDescription("every shard of a region type, its node and entity count")
            .WithArgument(RegionArgument).Build(),
        new CommandDefinitionBuilder().WithName("find-entity")
            .WithDescription("finds an entity without starting it, and reports nodes that did not answer")
            .WithArgument(RegionArgument)
            .WithArgument(b => b.WithName("entity").WithDescription("entity ID")
                .WithSwitch("-e").WithSwitch("-E").WithSwitch("--entity").IsMandatory(true)).Build(),
        new CommandDefinitionBuilder().WithName("regions").WithDescription("the same as list-regions").Build(),
    ]);

    /// <inheritdoc/>
    public override Props HandlerProps => Props.Create(() => new ShardingCommands());

    private static void RegionArgument(ArgumentDefinitionBuilder builder) =>
        builder.WithName("region").WithDescription("region type name").WithSwitch("-r").WithSwitch("-R").WithSwitch("--region").IsMandatory(true).WithDefaultValue("request");
}
