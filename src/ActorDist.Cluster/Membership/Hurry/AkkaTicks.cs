using System.Reflection;
using System.Runtime.CompilerServices;
using Akka.Actor;

namespace ActorDist.Cluster.Membership.Hurry;

/// <summary>
/// What Akka.NET 1.5.74 sends itself when one of its timers is due. One that comes early does what a shorter interval would do, at no cost while nothing
/// happens. Akka keeps the types internal, so they are bound by name.
/// </summary>
internal static class AkkaTicks
{
    private static readonly Type SendGossipTo = Find("Akka.Cluster.InternalClusterAction+SendGossipTo, Akka.Cluster");

    /// <summary>For the cluster's core: a leader that sees convergence removes who is Down.</summary>
    public static object LeaderActions { get; } = InstanceOf("Akka.Cluster.InternalClusterAction+LeaderActionsTick, Akka.Cluster");

    /// <summary>For a shard region: it registers with its coordinator, unless it has.</summary>
    public static object RegisterRetry { get; } = InstanceOf("Akka.Cluster.Sharding.ShardRegion+RegisterRetry, Akka.Cluster.Sharding");

    /// <summary>For a shard region: it registers, or asks again for the homes of shards that it holds messages for.</summary>
    public static object RegionRetry { get; } = InstanceOf("Akka.Cluster.Sharding.ShardRegion+Retry, Akka.Cluster.Sharding");

    /// <summary>
    /// For a coordinator that has just read its state: it begins to answer. By itself it waits half a second for regions that may turn out to be dead,
    /// though it has given up those of removed members already. At any other time it does nothing.
    /// </summary>
    public static object CoordinatorReady { get; } = InstanceOf("Akka.Cluster.Sharding.ShardCoordinator+StateInitialized, Akka.Cluster.Sharding");

    /// <summary>The cluster's event that says who has seen this node's version of the gossip.</summary>
    public static Type SeenChanged { get; } = Find("Akka.Cluster.ClusterEvent+SeenChanged, Akka.Cluster");

    /// <summary>For the cluster's core: it gossips to one member, who answers with what it has then.</summary>
    public static object GossipTo(Address member) => Activator.CreateInstance(SendGossipTo, member)!;

    /// <summary>What an event of the type <see cref="SeenChanged"/> says.</summary>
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
