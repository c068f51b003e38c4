using ActorDist.Management.Commands;
using Akka.Actor;

namespace ActorDist.Cluster.Commands;

/// <summary>
/// The base of the actors that serve one palette for one connection. The sender of a <see cref="Command"/> represents that invocation.
/// Reply to it with <see cref="CommandResponse"/> messages, watch it to detect cancellation or disconnection, and use <c>Forward</c> to let
/// another actor reply.
/// </summary>
public abstract class CommandHandlerActor : ReceiveActor
{
    private readonly Dictionary<string, Action<Command, CommandArguments>> _processors = new(StringComparer.Ordinal);
    private readonly CommandPalette _palette;

    /// <summary>A handler of this palette.</summary>
    protected CommandHandlerActor(CommandPalette palette)
    {
        _palette = palette;
        Receive<Command>(Run);
    }

    /// <summary>Serves the command with this name.</summary>
    protected void Process(string name, Action<Command> process) => Process(name, (command, _) => process(command));

    /// <summary>Serves the command with this name, with its arguments by name.</summary>
    /// <exception cref="ArgumentException">The palette has no such command.</exception>
    protected void Process(string name, Action<Command, CommandArguments> process)
    {
        if (_palette.Find(name) is null)
            throw new ArgumentException($"palette '{_palette.ModuleName}' has no command '{name}'", nameof(name));
        _processors.Add(name, process);
    }

    /// <summary>Answers the client of the command being processed.</summary>
    protected void Reply(string msg, object? data = null) => Sender.Tell(new CommandResponse(msg, data: data));

    /// <summary>Replies with a separate text for terminals.</summary>
    private protected void Reply(string msg, object data, Func<string?> text) =>
        Sender.Tell(new CommandResponse(msg, data: data).OnTerminal(text));

    /// <summary>Escalates a child's failure, so that the running command fails.</summary>
    protected override SupervisorStrategy SupervisorStrategy() => new OneForOneStrategy(_ => Directive.Escalate);

    private void Run(Command command)
    {
        if (!_processors.TryGetValue(command.Name, out var process))
        {
            Sender.Tell(new ErroredCommandResponse($"'{_palette.ModuleName} {command.Name}' has no handler on this node"));
            return;
        }

        try
        {
            process(command, new CommandArguments(command));
        }
        catch (CommandRefusedException refused)
        {
            Sender.Tell(new ErroredCommandResponse(refused.Message) { Fault = CommandFault.Refused });
        }
    }
}
