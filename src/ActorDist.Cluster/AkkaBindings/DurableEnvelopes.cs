using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Akka.Cluster;
using Akka.DistributedData;
using Akka.DistributedData.Durable;
using Akka.DistributedData.Internal;

namespace ActorDist.Cluster.AkkaBindings;

/// <summary>Accesses the internal members of Akka.DistributedData's durable envelopes.</summary>
internal static class DurableEnvelopes
{
    /// <summary>Fails if Akka lacks a member that is needed to read stored states.</summary>
    public static void CheckAkka() =>
        AkkaInternals.Require("The durable store for CRDTs", static () => Merge(new DurableDataEnvelope(Flag.False), Flag.True));

    /// <summary>Returns a state's pruning markers.</summary>
    public static ImmutableDictionary<UniqueAddress, IPruningState> MarksOf(DurableDataEnvelope data) => EnvelopeOf(data).Pruning;

    /// <summary>Merges a delta into a state, after removing the entries of already pruned nodes from it.</summary>
    public static DurableDataEnvelope Merge(DurableDataEnvelope data, IReplicatedData delta) => new(Merge(EnvelopeOf(data), delta));

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "get_DataEnvelope")]
    public static extern DataEnvelope EnvelopeOf(DurableDataEnvelope data);

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "Merge")]
    private static extern DataEnvelope Merge(DataEnvelope envelope, IReplicatedData delta);
}
