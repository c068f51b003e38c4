using System.Collections.Concurrent;
using Akka.Actor;
using Akka.Cluster.Sharding;

namespace ActorDist.Management.AkkaBindings;

/// <summary>Describes the shard regions and proxies of one actor system.</summary>
internal sealed class LocalRegions(ExtendedActorSystem system) : IExtension
{
    /// <summary>Akka names the singleton manager of a coordinator after its entity type, with this suffix.</summary>
    public const string CoordinatorSuffix = "Coordinator";

    public const string DefaultGuardianPath = "/system/sharding";

    private const string ProxySuffix = "Proxy";

    private static readonly string[] ShardHelpers = ["RememberEntitiesStore", "HandOffStopper"];

    // Loading the extension also registers the serializer that queries to other members need.
    private readonly ClusterSharding _sharding = ClusterSharding.Get(system);

    /// <summary>All shard IDs of the entity types for which they are known in advance.</summary>
    public ConcurrentDictionary<string, string[]> ShardIds { get; } = new(StringComparer.Ordinal);

    /// <summary>The path of the parent of all regions and coordinators.</summary>
    public string GuardianPath => $"/system/{GuardianName}";

    /// <summary>The entity types with a region or a proxy here, in alphabetical order.</summary>
    public IReadOnlyList<string> TypeNames =>
    [
        .. Actors.Select(actor => Uri.UnescapeDataString(actor.Path.Name))
            .Where(name => name.EndsWith(ProxySuffix, StringComparison.Ordinal) && !_sharding.ShardTypeNames.Contains(name))
            .Select(name => name[..^ProxySuffix.Length])
            .Union(_sharding.ShardTypeNames, StringComparer.Ordinal).Order(StringComparer.Ordinal),
    ];

    /// <summary>The children of the guardian.</summary>
    public IEnumerable<IActorRef> Actors => (system.SystemGuardian.GetChild([GuardianName]) as ActorRefWithCell)?.Children ?? [];

    private string GuardianName => system.Settings.Config.GetString("akka.cluster.sharding.guardian-name");

    public static LocalRegions Of(ActorSystem system) => system.WithExtension<LocalRegions, Provider>();

    /// <summary>The IDs of the shards whose actors exist here, whatever the coordinator believes.</summary>
    public IEnumerable<string> RunningShards(string type) => ShardsOf(type).Select(shard => Uri.UnescapeDataString(shard.Path.Name));

    /// <summary>Counts the children of the shards, except Akka's helpers. It also works for a shard that does not answer.</summary>
    public long CountEntities(string type) => ShardsOf(type).OfType<ActorRefWithCell>()
        .Sum(shard => Math.Max(0, shard.Children.LongCount() - ShardHelpers.Count(name => !shard.GetSingleChild(name).IsNobody())));

    /// <summary>The path of a region on any member.</summary>
    public string PathAt(Address member, string type) => $"{member}{GuardianPath}/{Uri.EscapeDataString(type)}";

    private IEnumerable<IActorRef> ShardsOf(string type) =>
        (system.SystemGuardian.GetChild([GuardianName, Uri.EscapeDataString(type)]) as ActorRefWithCell)?.Children ?? [];

    private sealed class Provider : ExtensionIdProvider<LocalRegions>
    {
        public override LocalRegions CreateExtension(ExtendedActorSystem system) => new(system);
    }
}
