using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Akka.Cluster;
using Akka.DistributedData;
using Akka.DistributedData.Durable;
using Akka.DistributedData.Internal;

namespace ActorDist.Cluster.AkkaBindings;

/// <summary>The messages that replicators exchange. They are internal to Akka and bound by name.</summary>
internal static class ReplicatorWire
{
    private const string Prefix = "Akka.DistributedData.Internal.";
    private const string Suffix = ", Akka.DistributedData";
    private const string WriteType = Prefix + "Write" + Suffix;
    private const string RepairType = Prefix + "ReadRepair" + Suffix;
    private const string GossipType = Prefix + "Gossip" + Suffix;
    private const string ResultType = Prefix + "ReadResult" + Suffix;

    private static readonly Dictionary<Type, Kind> Kinds =
        Enum.GetValues<Kind>().ToDictionary(kind => Type.GetType($"{Prefix}{kind}{Suffix}", throwOnError: true)!);

    /// <summary>Each value has the name of one of Akka's message types.</summary>
    public enum Kind
    {
        Write,
        WriteAck,
        ReadRepair,
        Gossip,
        Status,
        GossipTick,
        DeltaPropagationTick,
        RemovedNodePruningTick,
    }

    public static Kind? KindOf(object message) => Kinds.TryGetValue(message.GetType(), out var kind) ? kind : null;

    /// <summary>Fails at start-up if Akka lacks a bound member.</summary>
    public static void CheckAkka() => AkkaInternals.Require("CRDT replication", static () =>
    {
        var envelope = WithData(DurableEnvelopes.EnvelopeOf(new DurableDataEnvelope(Flag.False)), Flag.True);
        Replace(envelope, Flag.False);
        _ = (StatesIn(Write("", envelope, from: null)), StatesIn(ReadRepair("", envelope)), Read("", from: null));
        _ = (UpdatedData(Blank(GossipType)), ResultOf(Blank(ResultType)));
        AkkaCollections.Probe();

        static object Blank(string type) => RuntimeHelpers.GetUninitializedObject(Type.GetType(type, throwOnError: true)!);
    });

    /// <summary>The states and deltas that a message brings to the replicator, by key.</summary>
    public static IEnumerable<(string Key, DataEnvelope Envelope)> StatesIn(object message) => message switch
    {
        LoadData load => load.Data.Select(entry => (entry.Key, DurableEnvelopes.EnvelopeOf(entry.Value))),
        DeltaPropagation deltas => deltas.Deltas.Select(entry => (entry.Key, entry.Value.DataEnvelope)),
        _ => KindOf(message) switch
        {
            Kind.Write => [(WriteKey(message), WriteEnvelope(message))],
            Kind.ReadRepair => [(RepairKey(message), RepairEnvelope(message))],
            Kind.Gossip => UpdatedData(message).Select(entry => (entry.Key, entry.Value)),
            _ => [],
        },
    };

    /// <summary>Changes an envelope that the replicator has not seen yet, and drops its record of applied deltas.</summary>
    public static void Replace(DataEnvelope envelope, IReplicatedData data) =>
        (Data(envelope), DeltaVersions(envelope)) = (data, VersionVector.Empty);

    public static bool IsWriteAck(object reply) => KindOf(reply) is Kind.WriteAck;

    /// <summary>Merges a state or delta. It is acknowledged once it is on disk.</summary>
    [UnsafeAccessor(UnsafeAccessorKind.Constructor)]
    [return: UnsafeAccessorType(WriteType)]
    public static extern object Write(string key, DataEnvelope envelope, UniqueAddress? from);

    /// <summary>Asks for a state with its pruning markers. <see cref="ResultOf"/> opens the reply.</summary>
    [UnsafeAccessor(UnsafeAccessorKind.Constructor)]
    [return: UnsafeAccessorType(Prefix + "Read" + Suffix)]
    public static extern object Read(string key, UniqueAddress? from);

    /// <summary>Merges a state on this node.</summary>
    [UnsafeAccessor(UnsafeAccessorKind.Constructor)]
    [return: UnsafeAccessorType(RepairType)]
    public static extern object ReadRepair(string key, DataEnvelope envelope);

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "get_Envelope")]
    public static extern DataEnvelope? ResultOf([UnsafeAccessorType(ResultType)] object reply);

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    public static extern DataEnvelope WithData(DataEnvelope envelope, IReplicatedData data);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "<Data>k__BackingField")]
    private static extern ref IReplicatedData Data(DataEnvelope envelope);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "<DeltaVersions>k__BackingField")]
    private static extern ref VersionVector DeltaVersions(DataEnvelope envelope);

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "get_Key")]
    private static extern string WriteKey([UnsafeAccessorType(WriteType)] object write);

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "get_Envelope")]
    private static extern DataEnvelope WriteEnvelope([UnsafeAccessorType(WriteType)] object write);

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "get_Key")]
    private static extern string RepairKey([UnsafeAccessorType(RepairType)] object repair);

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "get_Envelope")]
    private static extern DataEnvelope RepairEnvelope([UnsafeAccessorType(RepairType)] object repair);

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "get_UpdatedData")]
    private static extern IImmutableDictionary<string, DataEnvelope> UpdatedData([UnsafeAccessorType(GossipType)] object gossip);
}
