using ActorDist.Cluster.Commands;
using Akka.Actor;

namespace ActorDist.Agent.Actors;

/// <summary>The palette <c>app</c>: the Actors layer as text.</summary>
internal sealed class AppPalette() : CommandPaletteHandler(Definition)
{
    public static CommandPalette Definition { get; } = new("app", "the application's actors and messages on this node",
    [
        Define("actors", "each type of actor with its number, messages per second, mailbox and restarts").WithArgument(AkkaFlag).Build(),
        Define("messages", "who has sent which type of message to whom on this node").WithArgument(AkkaFlag).Build(),
        Define("entities", "the running entities, without starting any: app entities -r cart -s 7")
            .WithArgument(b => b.WithName("region").WithDescription("only this region").WithSwitch("-r").WithSwitch("--region"))
            .WithArgument(b => b.WithName("shard").WithDescription("only this shard").WithSwitch("-s").WithSwitch("--shard"))
            .WithArgument(b => b.WithName("entity").WithDescription("only this ID. With --all, that finds its node")
                .WithSwitch("-e").WithSwitch("--entity"))
            .Build(),
    ]);

    public override Props HandlerProps => Props.Create(() => new AppCommands()).WithDeploy(Deploy.Local);

    private static CommandDefinitionBuilder Define(string name, string description) =>
        new CommandDefinitionBuilder().WithName(name).WithDescription(description);

    private static void AkkaFlag(ArgumentDefinitionBuilder argument) =>
        argument.WithName("akka").WithDescription("also lists Akka's own").WithSwitch("--akka").IsFlag();
}
