using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Registers;
using ActorDist.Management.Commands;
using Akka.Actor;

namespace ActorDist.Node.Gates;

/// <summary>
/// The pbm counterpart of <see cref="HttpGate"/>, for one store. It watches each command's sender, which stops after the final response or
/// when the client disconnects.
/// </summary>
internal sealed class CommandGate : ReceiveActor
{
    /// <summary>The active commands by sender. The permit is null until the command is admitted.</summary>
    private readonly Dictionary<IActorRef, IDisposable?> _runs = [];

    public CommandGate(CommandPaletteHandler palette, ConsensusClient clients, AdmissionControl admission)
    {
        var (handler, store) = (Context.ActorOf(palette.HandlerProps, "handler"), palette.Palette.ModuleName);
        Receive<Command>(_ => clients.AwaitsRestore, _ => Sender.Tell(new ErroredCommandResponse(HttpGate.AwaitingRestore)));
        Receive<Command>(
            command => clients.IsInSecondCluster && !IsRead(command), command => Sender.Tell(Rejection(command, store, HttpGate.InSecondCluster)));
        Receive<Command>(IsUnlimited, handler.Forward);
        Receive<Command>(command =>
        {
            _runs[Context.Watch(Sender)] = null;
            _ = admission.EnterAsync(store, CancellationToken.None).AsTask().PipeTo(Self, Sender, permit => new Decided(command, permit));
        });
        Receive<Decided>(decided => !_runs.ContainsKey(Sender), decided => decided.Permit?.Dispose());
        Receive<Decided>(decided => decided.Permit is null, decided => Sender.Tell(Rejection(decided.Command, store, AdmissionControl.Rejection)));
        Receive<Decided>(decided =>
        {
            _runs[Sender] = decided.Permit;
            handler.Forward(decided.Command);
        });
        Receive<Terminated>(run =>
        {
            if (_runs.Remove(run.ActorRef, out var permit))
                permit?.Dispose();
        });
    }

    /// <summary>Puts a gate before the palette of a store. Other palettes are returned unchanged.</summary>
    public static CommandPaletteHandler Before(CommandPaletteHandler handler, IServiceProvider services) =>
        handler.Palette.ModuleName is "autoscale" or "crdt" or "quorum" or "recipe" or "register" or "txn"
            ? new GatedPalette(handler, services.GetRequiredService<ConsensusClient>(), services.GetRequiredService<AdmissionControl>())
            : handler;

    /// <summary>The session reports a handler's failure to its client.</summary>
    protected override SupervisorStrategy SupervisorStrategy() => new OneForOneStrategy(_ => Directive.Escalate);

    protected override void PostStop()
    {
        foreach (var permit in _runs.Values)
            permit?.Dispose();
    }

    /// <summary>
    /// Whether a command bypasses admission control. <c>load</c> does because each of its requests is admitted separately.
    /// </summary>
    private static bool IsUnlimited(Command command) => command.Name.Split(' ')[^1] is "watch" or "renew" or "keep" or "close" or "release" or "load";

    private static bool IsRead(Command command) => command.Name.Split(' ')[^1]
        is "get" or "list" or "show" or "stat" or "watch" or "siblings" or "groups" or "state" or "servers" or "history" or "request";

    private static ErroredCommandResponse Rejection(Command command, string store, string error)
    {
        var arguments = new CommandArguments(command);
        var mayBeRetry = command.Definition.Arguments.Any(each => (each.Name, store) is ("id", _) or ("key", "autoscale") && arguments.Has(each.Name));
        return new ErroredCommandResponse(error) { Fault = mayBeRetry ? CommandFault.Unknown : CommandFault.Refused };
    }

    private sealed record Decided(Command Command, IDisposable? Permit) : INoSerializationVerificationNeeded;

    private sealed class GatedPalette(CommandPaletteHandler inner, ConsensusClient clients, AdmissionControl admission)
        : CommandPaletteHandler(inner.Palette)
    {
        public override Props HandlerProps => Props.Create(() => new CommandGate(inner, clients, admission));

        public override void OnRegister(ActorSystem system) => inner.OnRegister(system);
    }
}
