using System.Reflection;
using Akka.Actor;

namespace ActorDist.Cluster.AkkaBindings;

/// <summary>The internal messages with which a shard region asks the coordinator for the location of a shard, and gives one up.</summary>
internal static class ShardHomes
{
    private static readonly Type GetShardHome = CoordinatorMessage("GetShardHome");
    private static readonly Type ShardHome = CoordinatorMessage("ShardHome");
    private static readonly Type[] HandOff = [CoordinatorMessage("BeginHandOff"), CoordinatorMessage("HandOff")];
    private static readonly FieldInfo Shard = AkkaInternals.Field<string>(ShardHome, "Shard");
    private static readonly FieldInfo Region = AkkaInternals.Field<IActorRef>(ShardHome, "Ref");

    public static object Request(string shard) => Activator.CreateInstance(GetShardHome, shard)!;

    /// <summary>The messages that make a region forget a shard's location, and then stop the shard.</summary>
    public static object[] HandOffOrders(string shard) => Array.ConvertAll(HandOff, type => Activator.CreateInstance(type, shard)!);

    /// <summary>Reads the coordinator's reply. Returns null for any other message.</summary>
    public static (string Shard, IActorRef Region)? ReplyIn(object message) =>
        ShardHome.IsInstanceOfType(message) ? ((string)Shard.GetValue(message)!, (IActorRef)Region.GetValue(message)!) : null;

    private static Type CoordinatorMessage(string name) =>
        Type.GetType($"Akka.Cluster.Sharding.ShardCoordinator+{name}, Akka.Cluster.Sharding", throwOnError: true)!;
}
