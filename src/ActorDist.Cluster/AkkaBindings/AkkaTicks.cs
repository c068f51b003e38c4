using System.Reflection;
using System.Runtime.CompilerServices;
using Akka.Actor;

namespace ActorDist.Cluster.AkkaBindings;

/// <summary>
/// The timer messages of Akka.NET 1.5. Sending one early has the effect of a shorter interval without its idle cost. The types are
/// internal to Akka, so they are bound by name.
/// </summary>
internal static class AkkaTicks
{
    private static readonly Type SendGossipTo = Find("Akka.Cluster.InternalClusterAction+SendGossipTo, Akka.Cluster");

    /// <summary>Makes the cluster leader remove Down members if gossip has converged.</summary>
    public static object LeaderActions { get; } = InstanceOf("Akka.Cluster.InternalClusterAction+LeaderActionsTick, Akka.Cluster");

    /// <summary>Makes an unregistered shard region register with its coordinator.</summary>
    public static object RegisterRetry { get; } = InstanceOf("Akka.Cluster.Sharding.ShardRegion+RegisterRetry, Akka.Cluster.Sharding");

    /// <summary>Makes a shard region register, or request the locations of shards with buffered messages again.</summary>
    public static object RegionRetry { get; } = InstanceOf("Akka.Cluster.Sharding.ShardRegion+Retry, Akka.Cluster.Sharding");

    /// <summary>
    /// Makes a coordinator that has just loaded its state start serving. It would otherwise wait 500 ms to detect dead regions, although it
    /// has already dropped those of removed members. Ignored at any other time.
    /// </summary>
    public static object CoordinatorReady { get; } = InstanceOf("Akka.Cluster.Sharding.ShardCoordinator+StateInitialized, Akka.Cluster.Sharding");

    /// <summary>The order to stop a shard that is being moved. Its sender waits for the reply until a <see cref="ReceiveTimeout"/>.</summary>
    public static Type HandOff { get; } = Find("Akka.Cluster.Sharding.ShardCoordinator+HandOff, Akka.Cluster.Sharding");

    /// <summary>The cluster event that lists the members that have seen this node's gossip version.</summary>
    public static Type SeenChanged { get; } = Find("Akka.Cluster.ClusterEvent+SeenChanged, Akka.Cluster");

    /// <summary>Makes the cluster daemon gossip to one member, which replies with its own state.</summary>
    public static object GossipTo(Address member) => Activator.CreateInstance(SendGossipTo, member)!;

    /// <summary>Reads the fields of a <see cref="SeenChanged"/> event.</summary>
    public static (bool IsConverged, IReadOnlySet<Address> SeenBy) Seen(object changed) =>
        ((bool)ValueOf(SeenChanged, "Convergence", changed), (IReadOnlySet<Address>)ValueOf(SeenChanged, "SeenBy", changed));

    /// <summary>Uses every binding once.</summary>
    public static void Probe()
    {
        _ = GossipTo(Address.AllSystems);
        _ = Seen(RuntimeHelpers.GetUninitializedObject(SeenChanged));
    }

    private static Type Find(string name) => Type.GetType(name, throwOnError: true)!;

    private static object InstanceOf(string type) => ValueOf(Find(type), "Instance", of: null);

    private static object ValueOf(Type type, string member, object? of) =>
        type.InvokeMember(
            member,
            BindingFlags.Public | BindingFlags.Static | BindingFlags.Instance | BindingFlags.GetField | BindingFlags.GetProperty,
            binder: null,
            of,
            args: null,
            culture: null)!;
}
