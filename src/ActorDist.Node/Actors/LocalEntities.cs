using ActorDist.Management.AkkaBindings;
using Akka.Actor;
using Akka.Cluster.Sharding;

namespace ActorDist.Node.Actors;

/// <summary>Lists the shards and entities that run on a node. It sends no message, so it starts no entity.</summary>
internal sealed class LocalEntities(ActorSystem system)
{
    public const int MaxListed = 200;

    public IEnumerable<ShardRow> Shards() =>
        ShardActors().Select(shard => new ShardRow(NameOf(shard.Parent), NameOf(shard), shard.Children.Count(IsEntity)));

    /// <summary>An argument that is null or empty matches everything.</summary>
    public EntityList Find(string? region, string? shard, string? id)
    {
        var entities = ShardActors().Where(each => Matches(each.Parent, region) && Matches(each, shard))
            .SelectMany(each => string.IsNullOrEmpty(id) ? each.Children : [each.GetSingleChild(Uri.EscapeDataString(id))])
            .OfType<ActorRefWithCell>().Where(IsEntity).ToList();
        var listed = entities.OrderBy(entity => entity.Path.Name, StringComparer.Ordinal).Take(MaxListed).Select(entity => new EntityRow(
            NameOf(entity.Parent.Parent), NameOf(entity.Parent), NameOf(entity), entity.Underlying?.NumberOfMessages ?? 0));
        return new EntityList([.. listed], entities.Count);
    }

    private static bool IsEntity(IActorRef child) => child.Path.Name is not ("RememberEntitiesStore" or "HandOffStopper");

    private static string NameOf(IActorRef actor) => Uri.UnescapeDataString(actor.Path.Name);

    private static bool Matches(IActorRef actor, string? name) =>
        string.IsNullOrEmpty(name) || string.Equals(NameOf(actor), name, StringComparison.Ordinal);

    private IEnumerable<ActorRefWithCell> ShardActors() => LocalRegions.Of(system).Actors.OfType<ActorRefWithCell>()
        .Where(actor => actor.Underlying is { IsTerminated: false } cell && cell.Props.Type == typeof(ShardRegion))
        .SelectMany(region => region.Children.OfType<ActorRefWithCell>().Where(shard => shard.Underlying is not null));
}

/// <summary>The first entities by ID, and the number of all that match.</summary>
internal sealed record EntityList(IReadOnlyList<EntityRow> Entities, int Total);

internal sealed record EntityRow(string Region, string Shard, string Id, int Mailbox);
