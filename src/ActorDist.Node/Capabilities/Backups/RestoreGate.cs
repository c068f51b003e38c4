using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Registers;
using ActorDist.Node.Http;
using Akka.Actor;

namespace ActorDist.Node.Capabilities;

/// <summary>Rejects data requests over HTTP and pbm while the node awaits a restore. Administration keeps working.</summary>
internal static class RestoreGate
{
    private const string Error = $"Nothing was done: {ConsensusClient.AwaitingRestore}.";

    private static readonly PathString[] DataRoutes =
    [
        "/v1.0", "/v1/crdts", "/v1/documents", "/v1/groups", "/v1/quorum", "/v1/recipes", "/v1/registers", "/v1/requests", "/v1/transactions",
    ];

    public static void UseRestoreGate(this IApplicationBuilder app)
    {
        if (!app.ApplicationServices.GetRequiredService<RegisterSettings>().AwaitsRestore)
            return;
        app.Use((http, next) => app.ApplicationServices.GetRequiredService<ConsensusClient>().AwaitsRestore
            && Array.Exists(DataRoutes, route => http.Request.Path.StartsWithSegments(route, StringComparison.OrdinalIgnoreCase))
                ? NamedRequests.RejectAsync(http, Error)
                : next(http));
    }

    public static CommandPaletteHandler BehindRestoreGate(this CommandPaletteHandler handler, IServiceProvider services) =>
        services.GetRequiredService<ConsensusClient>() is { AwaitsRestore: true } clients
        && handler.Palette.ModuleName is "autoscale" or "crdt" or "quorum" or "recipe" or "register" or "txn"
            ? new GatedPalette(handler, clients)
            : handler;

    private sealed class GatedPalette(CommandPaletteHandler inner, ConsensusClient clients) : CommandPaletteHandler(inner.Palette)
    {
        public override Props HandlerProps => Props.Create(() => new GatedCommands(inner.HandlerProps, clients));

        public override void OnRegister(ActorSystem system) => inner.OnRegister(system);
    }

    private sealed class GatedCommands : ReceiveActor
    {
        public GatedCommands(Props props, ConsensusClient clients)
        {
            var handler = Context.ActorOf(props);
            Receive<Command>(_ => clients.AwaitsRestore, _ => Sender.Tell(new ErroredCommandResponse(Error)));
            Receive<Command>(handler.Forward);
        }

        /// <summary>The session reports a handler's failure to its client.</summary>
        protected override SupervisorStrategy SupervisorStrategy() => new OneForOneStrategy(_ => Directive.Escalate);
    }
}
