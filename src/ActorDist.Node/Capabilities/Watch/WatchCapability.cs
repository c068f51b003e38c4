using System.Globalization;
using ActorDist.Cluster.Crdts;
using ActorDist.Cluster.Events;
using ActorDist.Management.Overview.Gossip;
using ActorDist.Node.Actors;
using ActorDist.Node.Capabilities.Crdts;
using ActorDist.Node.Http;
using ActorDist.Node.Http.Bodies;
using ActorDist.Node.Http.Description;
using Akka.Actor;

namespace ActorDist.Node.Capabilities.Watch;

/// <summary>Serves the dashboard's Membership, Key and Actors layers and its timeline. It does no work between requests.</summary>
internal sealed class WatchCapability : Capability
{
    private const int MaxNameLength = 255;

    // The longest name of a region, shard or entity is a request ID.
    private const int MaxEntityNameLength = 256;
    private const int MaxEvents = 4096;

    /// <inheritdoc/>
    public override IEnumerable<string> Panels => ["timeline"];

    /// <inheritdoc/>
    public override void AddServices(IServiceCollection services, NodeFoundation node) =>
        services.AddSingleton<GossipSurvey>().AddSingleton<NodeTimeline>().AddSingleton<CrdtClient>().AddSingleton<LocalCopies>();

    /// <inheritdoc/>
    public override void MapRoutes(IEndpointRouteBuilder routes)
    {
        Map<GossipSurvey, WatchJson.GossipBody>(routes, "/cluster/gossip", ReadGossipAsync, new RouteDescription(
            "cluster",
            "Returns one node's recent views of the membership, and its phi for the members that it monitors.",
            RouteInput.Query("node", "The member to ask. The default is this node."),
            RouteInput.Whole("after", "Omits the views up to this time, in Unix milliseconds. The current view is always included.")));
        Map<NodeTimeline, WatchJson.TimelineBody>(
            routes,
            "/cluster/timeline",
            (http, timeline) => timeline.ReadAsync(http.RequestAborted),
            new RouteDescription("cluster", "Condenses the events that this node has gathered into membership changes and shard moves."));
        Map<NodeEventLog, WatchJson.LocalEventsBody>(routes, "/cluster/local-events", ReadEventsAsync, new RouteDescription(
            "cluster",
            "Returns the recent events that this node has recorded itself. It contacts no other node.",
            RouteInput.Query("kinds", "Comma-separated event kinds or families to include."),
            RouteInput.Whole("after", "Omits the events up to this sequence number, which restarts with the node's process.")));
        Map<LocalCopies, WatchJson.CopyBody>(routes, "/cluster/local-copy", ReadCopyAsync, new RouteDescription(
            "cluster",
            "Returns this node's own copy of a key, for display. It contacts no other node and repairs nothing.",
            RouteInput.Query("type", "Required: register, quorum or a CRDT type."),
            RouteInput.Query("key", "Required: the name, which is bucket/key for the quorum store."))
        {
            Refusals = [404, 409],
        });
        Map<ActorSystem, NodeActors>(
            routes,
            "/cluster/actors",
            (_, system) => Task.FromResult(ActorCensus.Take((ExtendedActorSystem)system)),
            new RouteDescription("cluster", "Counts this node's actors and their waiting messages by type, and its entities by shard."));
        Map<ActorSystem, EntityList>(routes, "/cluster/actors/entities", ReadEntitiesAsync, new RouteDescription(
            "cluster",
            $"Lists up to {LocalEntities.MaxListed} of the entities that run on this node. It starts none.",
            RouteInput.Query("region", "Only this entity type."),
            RouteInput.Query("shard", "Only this shard."),
            RouteInput.Query("id", "Only this entity.")));
    }

    private static void Map<TService, TBody>(
        IEndpointRouteBuilder routes, string path, Func<HttpContext, TService, Task<TBody>> read, RouteDescription description)
        where TService : class
    {
        routes.MapGet(path, RefusedRequestException.Answered<TService>(routes.ServiceProvider, ServeAsync))
            .WithMetadata(description with { Answer = typeof(TBody) });

        Task ServeAsync(HttpContext http, TService service) =>
            CrdtRefusals.AnsweredAsync(async () => await NodeJson.WriteAsync(http, StatusCodes.Status200OK, await read(http, service)));
    }

    private static Task<EntityList> ReadEntitiesAsync(HttpContext http, ActorSystem system)
    {
        return Task.FromResult(new LocalEntities(system).Find(Filter("region"), Filter("shard"), Filter("id")));

        string Filter(string parameter)
        {
            var name = $"{http.Request.Query[parameter]}";
            if (name.Length > MaxEntityNameLength)
                throw RefusedRequestException.BadRequest($"{parameter} has {name.Length} characters. The limit is {MaxEntityNameLength}.");
            return name;
        }
    }

    private static Task<WatchJson.CopyBody> ReadCopyAsync(HttpContext http, LocalCopies copies) =>
        copies.ReadAsync($"{http.Request.Query["type"]}", $"{http.Request.Query["key"]}", http.RequestAborted);

    private static Task<WatchJson.LocalEventsBody> ReadEventsAsync(HttpContext http, NodeEventLog log)
    {
        var kinds = EventKinds.Parse($"{http.Request.Query["kinds"]}");
        var after = Math.Min(After(http, "a sequence number"), log.Recorded);
        var buffer = new NodeEvent[Math.Min(log.Recorded - after, MaxEvents)];
        var events = buffer[..log.Read(after, buffer)];
        var last = events.Length > 0 ? events[^1].Id.Sequence : after;
        var rows = events.Where(e => kinds.Contains(e.Kind)).Select(e => EventRow.Of(e));
        return Task.FromResult(new WatchJson.LocalEventsBody(last, [.. rows]));
    }

    private static long After(HttpContext http, string meaning)
    {
        var text = (string?)http.Request.Query["after"] ?? "0";
        if (!long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var after))
            throw RefusedRequestException.BadRequest($"after must be {meaning}; it is '{text}'.");
        return after;
    }

    private static async Task<WatchJson.GossipBody> ReadGossipAsync(HttpContext http, GossipSurvey survey)
    {
        var after = After(http, "a time in Unix milliseconds");

        // An unknown name is no error, because the page also asks for members that have just been removed.
        var node = $"{http.Request.Query["node"]}";
        if (node.Length > MaxNameLength)
            throw RefusedRequestException.BadRequest($"node must be a member's name, such as n2; it has {node.Length} characters.");
        return new WatchJson.GossipBody(await survey.AskAsync(node, after, http.RequestAborted));
    }
}
