using ActorDist.Cluster.Commands;
using Akka.Actor;
using Akka.Event;

namespace ActorDist.Management.Commands;

/// <summary>
/// The actor at <c>/user/petabridge.cmd</c>, which creates one <see cref="CommandSession"/> per client. It is independent of the transport:
/// a TCP listener or a test registers each client with <see cref="CommandHostProtocol.Connect"/>.
/// </summary>
internal sealed class CommandHost : ReceiveActor
{
    /// <summary>The actor's name under <c>/user</c>, the same as in Petabridge.Cmd.</summary>
    public const string ActorName = "petabridge.cmd";

    private readonly IReadOnlyList<CommandPaletteHandler> _handlers;
    private long _duplicates;

    /// <summary>Creates the host. Use <see cref="CommandHosting"/> to start it.</summary>
    public CommandHost(IReadOnlyList<CommandPaletteHandler> handlers)
    {
        _handlers = handlers;
        var palettes = handlers.Select(h => h.Palette).ToArray();
        Receive<CommandHostProtocol.Connect>(connect =>
        {
            var name = Uri.EscapeDataString(connect.Client);
            // Make the actor name unique, because a client can reconnect from the same endpoint while its previous session is still
            // stopping.
            if (!Context.Child(name).IsNobody())
                name = $"{name}-{++_duplicates}";
            var session = Context.ActorOf(CommandSession.Props(_handlers, connect.Sink), name);
            Sender.Tell(new CommandHostProtocol.Connected(session, palettes));
        });
    }

    internal static Props Props(IReadOnlyList<CommandPaletteHandler> handlers) =>
        Akka.Actor.Props.Create(() => new CommandHost(handlers)).WithDeploy(Deploy.Local);

    /// <inheritdoc/>
    protected override void PreStart()
    {
        if (!Context.System.Settings.Config.GetBoolean("petabridge.cmd.log-palettes-on-startup", true))
            return;
        var log = Context.GetLogger();
        foreach (var palette in _handlers.Select(h => h.Palette))
            log.Info("Command palette {0}: {1}", palette.ModuleName, string.Join(", ", palette.Commands.Select(c => c.Name)));
    }

    /// <summary>A failed session is stopped, and its client must reconnect.</summary>
    protected override SupervisorStrategy SupervisorStrategy() => StoppingSupervisorStrategy;

    private static readonly SupervisorStrategy StoppingSupervisorStrategy = new OneForOneStrategy(_ => Directive.Stop);
}
