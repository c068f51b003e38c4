using ActorDist.Cluster.Commands;
using Akka.Actor;

namespace ActorDist.Management.Commands;

/// <summary>
/// Serves one client: parses its command lines, creates palette handlers on demand, and runs one command at a time. The session marks a
/// command as finished before delivering its final response, so the client can send the next one immediately.
/// </summary>
internal sealed class CommandSession : ReceiveActor
{
    private readonly Dictionary<string, CommandPaletteHandler> _handlers;
    private readonly CommandParser _parser;
    private readonly ICommandSink _sink;
    private readonly SupervisorStrategy _strategy;
    private (long Id, IActorRef Actor)? _running;
    private bool _isForTerminal;

    /// <summary>Creates a session. Called by the <see cref="CommandHost"/>.</summary>
    public CommandSession(IReadOnlyList<CommandPaletteHandler> handlers, ICommandSink sink)
    {
        _handlers = handlers.ToDictionary(h => h.Palette.ModuleName, StringComparer.Ordinal);
        _parser = new CommandParser(handlers.Select(h => h.Palette));
        _sink = sink;
        _strategy = new OneForOneStrategy(failure =>
        {
            if (_running is { } running)
                Finish(running, new ErroredCommandResponse($"the command failed on the node: {failure.Message}"));
            return Directive.Restart;
        });
        Receive<CommandHostProtocol.Run>(Run);
        Receive<CommandHostProtocol.Cancel>(cancel =>
        {
            if (_running is { } running && running.Id == cancel.Id)
                Finish(running, CommandResponse.Empty);
        });
        Receive<CommandResponse>(Answer);
        Receive<CommandHostProtocol.Disconnect>(_ => Context.Stop(Self));
    }

    internal static Props Props(IReadOnlyList<CommandPaletteHandler> handlers, ICommandSink sink) =>
        Akka.Actor.Props.Create(() => new CommandSession(handlers, sink)).WithDeploy(Deploy.Local);

    /// <summary>A handler that throws fails the running command and starts afresh.</summary>
    protected override SupervisorStrategy SupervisorStrategy() => _strategy;

    /// <inheritdoc/>
    protected override void PostStop() => _sink.Closed();

    private void Run(CommandHostProtocol.Run run)
    {
        if (_running is { } running)
        {
            _sink.Deliver(run.Id, new ErroredCommandResponse(
                $"command {running.Id} is still running; cancel it or open another connection"));
            return;
        }

        if (!_parser.TryParse(run.Words, out var palette, out var command, out var error))
        {
            _sink.Deliver(run.Id, new ErroredCommandResponse(error) { IsUsage = true });
            return;
        }

        var handler = Context.Child(palette.ModuleName);
        if (handler.IsNobody())
            handler = Context.ActorOf(_handlers[palette.ModuleName].HandlerProps, palette.ModuleName);
        var actor = Context.ActorOf(CommandRun.Props());
        _running = (run.Id, actor);
        _isForTerminal = run.IsForTerminal;
        handler.Tell(command with { IsForTerminal = _isForTerminal, OfferedKey = run.OfferedKey }, actor);
    }

    private void Answer(CommandResponse response)
    {
        if (_running is not { } running || !running.Actor.Equals(Sender))
            return; // a handler that answers after its command was cancelled
        if (_isForTerminal)
            response = response.ForTerminal();
        if (response.Final)
            Finish(running, response);
        else
            _sink.Deliver(running.Id, response);
    }

    private void Finish((long Id, IActorRef Actor) running, CommandResponse response)
    {
        _running = null;
        Context.Stop(running.Actor);
        _sink.Deliver(running.Id, response);
    }
}
