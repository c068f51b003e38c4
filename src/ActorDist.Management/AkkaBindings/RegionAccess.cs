using System.Collections;
using System.Reflection;
using Akka.Actor;
using Akka.Cluster.Sharding;

namespace ActorDist.Management.AkkaBindings;

/// <summary>
/// Reads a shard region's registration and buffers by reflection. No public query returns the buffers. The only one that shows the
/// registration, GetCurrentRegions, would send the coordinator a message from every node at every check.
/// </summary>
internal static class RegionAccess
{
    private const BindingFlags Private = BindingFlags.Instance | BindingFlags.NonPublic;

    private static readonly FieldInfo? Coordinator = typeof(ShardRegion).GetField("_coordinator", Private);
    private static readonly FieldInfo? Buffers = typeof(ShardRegion).GetField("_shardBuffers", Private);
    private static readonly FieldInfo? BuffersByShard = Buffers?.FieldType.GetField("_bufferMap", Private);

    public static bool IsBound => Coordinator is not null && typeof(IDictionary).IsAssignableFrom(BuffersByShard?.FieldType);

    /// <summary>Null if the region is starting, or changed its buffers during the call.</summary>
    public static RegionState? Read(ActorRefWithCell region)
    {
        if (!IsBound || region.Underlying is not ActorCell cell || ActorAccess.InstanceOf(cell) is not ShardRegion actor)
            return null;
        var buffered = new Dictionary<string, int>(StringComparer.Ordinal);
        try
        {
            foreach (DictionaryEntry entry in (IDictionary)BuffersByShard!.GetValue(Buffers!.GetValue(actor))!)
            {
                if (entry is { Key: string shard, Value: IReadOnlyCollection<(object, IActorRef)> { Count: > 0 and var count } })
                    buffered[shard] = count;
            }
        }
        catch (Exception e) when (e is InvalidOperationException or IndexOutOfRangeException)
        {
            return null;
        }

        return new RegionState(IsRegistered: Coordinator!.GetValue(actor) is not null, buffered);
    }
}

/// <summary>Whether a region knows its coordinator, and the number of messages that it holds back for each shard.</summary>
internal sealed record RegionState(bool IsRegistered, IReadOnlyDictionary<string, int> Buffered);
