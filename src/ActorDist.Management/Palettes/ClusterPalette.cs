using ActorDist.Cluster.Commands;
using Akka.Actor;

namespace ActorDist.Management.Palettes;

/// <summary>The palette <c>cluster</c>, which shows and changes the membership.</summary>
internal sealed class ClusterPalette() : CommandPaletteHandler(Definition)
{
    /// <summary>The commands of <c>cluster</c>.</summary>
    public static CommandPalette Definition { get; } = new("cluster", "members of the cluster as this node sees them",
    [
        new CommandDefinitionBuilder().WithName("show").WithDescription("all members and their count").Build(),
        new CommandDefinitionBuilder().WithName("status").WithDescription("this node's membership status").Build(),
        new CommandDefinitionBuilder().WithName("leader").WithDescription("address of the current leader").Build(),
        new CommandDefinitionBuilder().WithName("gossip")
            .WithDescription("each member's own view: its leader, who has seen the latest gossip, and whether it has converged").Build(),
        new CommandDefinitionBuilder().WithName("join").WithDescription("join the cluster of the node at an address")
            .WithArgument(b => AddressArgument(b, "address of a member to join").IsMandatory(true)).Build(),
        new CommandDefinitionBuilder().WithName("leave").WithDescription("leave gracefully: this node, or the member at -a")
            .WithArgument(b => AddressArgument(b, "name or address of the member to remove"))
            .WithArgument(b => b.WithName("wait").WithDescription("report each step and return when the member is removed")
                .WithSwitch("--wait").WithSwitch("-w").WithSwitch("-W").IsFlag())
            .IsStreaming().Build(),
        new CommandDefinitionBuilder().WithName("down").WithDescription("mark a member down: this node, or the member at -a")
            .WithArgument(b => AddressArgument(b, "name or address of the member to down"))
            .WithArgument(b => b.WithName("force").WithDescription("down it even though it is reachable").WithSwitch("--force").IsFlag()).Build(),
        new CommandDefinitionBuilder().WithName("down-unreachable").WithDescription("mark every unreachable member down").Build(),
        new CommandDefinitionBuilder().WithName("tail").WithDescription("membership events as they happen, until Ctrl+C")
            .IsStreaming().Build(),
        new CommandDefinitionBuilder().WithName("doctor")
            .WithDescription("checks actors, shards, fault tolerance, clocks, certificates and disks; exits with 1 on any problem")
            .Build(),
        new CommandDefinitionBuilder().WithName("finalize-upgrade")
            .WithDescription("turn on this version's stored formats once every node runs it; you cannot roll back afterwards").Build(),
    ]);

    /// <summary>Answers a client's <c>cluster doctor</c>.</summary>
    internal Action<IActorRef>? Diagnose { get; init; }

    /// <summary>Answers a client's <c>cluster finalize-upgrade</c>.</summary>
    internal Action<IActorRef>? FinalizeUpgrade { get; init; }

    internal bool IsReadOnly { get; init; }

    /// <inheritdoc/>
    public override Props HandlerProps => Props.Create(() => new ClusterCommands(Diagnose, FinalizeUpgrade, IsReadOnly));

    private static ArgumentDefinitionBuilder AddressArgument(ArgumentDefinitionBuilder builder, string description) =>
        builder.WithName("address").WithDescription(description).WithSwitch("-a").WithSwitch("-A").WithSwitch("--address");
}
