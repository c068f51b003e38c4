using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Names;
using ActorDist.Core.StateMachines;
using Akka.Hosting;

namespace ActorDist.Node.Capabilities;

/// <summary>
/// A feature module of the node, with its services, actors, commands and routes. The host assembles a node from the list in
/// <see cref="NodeCapabilities"/>. Each capability validates its settings in its constructor, before anything runs.
/// </summary>
internal abstract class Capability
{
    /// <summary>The state machines for this capability's register kinds. They must be the same on every node.</summary>
    public virtual IEnumerable<IStateMachine> StateMachines => [];

    /// <summary>The optional dashboard panels that this capability enables.</summary>
    public virtual IEnumerable<string> Panels => [];

    /// <summary>
    /// The route prefixes whose responses the node stores by <c>Idempotency-Key</c>. Omit routes that run state machine commands, because
    /// the replicas deduplicate those.
    /// </summary>
    public virtual IEnumerable<string> RoutesAnsweredOnce => [];

    /// <summary>
    /// Registers services, possibly replacing those of earlier capabilities. The node's foundation is also available as a service.
    /// </summary>
    public virtual void AddServices(IServiceCollection services, NodeFoundation node)
    {
    }

    /// <summary>Registers actors and serializers. The actors start after those of earlier capabilities.</summary>
    public virtual void AddActors(AkkaConfigurationBuilder akka, IServiceProvider services)
    {
    }

    /// <summary>Creates the pbm palettes. Called after the actor system has started.</summary>
    public virtual IEnumerable<CommandPaletteHandler> Palettes(IServiceProvider services) => [];

    /// <summary>
    /// Returns a name lister per resource kind, for pbm commands and tab completion. Called after the actor system has started.
    /// </summary>
    public virtual IEnumerable<KeyValuePair<string, NameLister>> Names(IServiceProvider services) => [];

    /// <summary>
    /// Maps the HTTP routes. Those with a <see cref="Http.Description.RouteDescription"/> appear in the OpenAPI documents.
    /// </summary>
    public virtual void MapRoutes(IEndpointRouteBuilder routes)
    {
    }
}
