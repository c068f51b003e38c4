using ActorDist.Cluster.Commands;
using Akka.Actor;

namespace ActorDist.Agent;

/// <summary>The link commands of the <c>fault</c> palette, for an application.</summary>
internal sealed class LinkPalette(string home) : CommandPaletteHandler(Definition)
{
    public static CommandPalette Definition { get; } = new("fault", "injects network faults",
    [
        Define("partition", "partitions the network into two groups: fault partition -a n1,n2 -b n3")
            .WithArgument(b => b.WithName("a").WithDescription("one side, names separated by commas").WithSwitch("-a").IsMandatory(true))
            .WithArgument(b => b.WithName("b").WithDescription("the other side").WithSwitch("-b").IsMandatory(true)).Build(),
        WithEnds(Define("cut", "breaks the link to a node or a dependency: fault cut --from n1 --to n2")).Build(),
        WithEnds(Define("slow", "slows links, all of them without --from and --to: fault slow --delay 100ms --from n1"))
            .WithArgument(b => b.WithName("delay").WithDescription("the added delay")
                .WithSwitch("-d").WithSwitch("--delay").IsMandatory(true))
            .Build(),
        WithEnds(Define("mend", "heals one link: fault mend --from n1 --to n2")).Build(),
        Define("heal", "heals all links").Build(),
    ]);

    public override Props HandlerProps => Props.Create(() => new LinkCommands(home)).WithDeploy(Deploy.Local);

    private static CommandDefinitionBuilder Define(string name, string description) =>
        new CommandDefinitionBuilder().WithName(name).WithDescription(description);

    private static CommandDefinitionBuilder WithEnds(CommandDefinitionBuilder command) => command
        .WithArgument(b => b.WithName("from").WithDescription("one end").WithSwitch("--from"))
        .WithArgument(b => b.WithName("to").WithDescription("the other end").WithSwitch("--to"))
        .WithArgument(b => b.WithName("one-way").WithDescription("affects only the frames sent by --from")
            .WithSwitch("--one-way").IsFlag());
}
