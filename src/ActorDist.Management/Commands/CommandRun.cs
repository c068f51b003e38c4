using ActorDist.Cluster.Commands;
using Akka.Actor;

namespace ActorDist.Management.Commands;

/// <summary>
/// Represents one invocation as the sender of its command. Handlers watch it to detect cancellation. It also keeps late responses from
/// being attributed to the next command.
/// </summary>
internal sealed class CommandRun : ReceiveActor
{
    public CommandRun() => Receive<CommandResponse>(response => Context.Parent.Tell(response));

    public static Props Props() => Akka.Actor.Props.Create(() => new CommandRun()).WithDeploy(Deploy.Local);
}
