using System.Buffers.Binary;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using ActorDist.Cluster.Crdts.Types;
using Akka.Actor;
using Akka.DistributedData;
using Akka.DistributedData.Durable;

namespace ActorDist.Cluster.Crdts.Replication;

/// <summary>Hashes the parts of a set in this node's replicator. The disk may lag behind that, so it is not read.</summary>
internal sealed class PartDigests(ActorSystem system, TimeSpan timeout)
{
    /// <summary>A state is immutable, so it is hashed only once.</summary>
    private static readonly ConditionalWeakTable<IReplicatedData, StrongBox<ulong>> Known = [];

    private readonly CrdtReplicator _replicas = new(system, timeout);

    /// <summary>Returns a digest for each part, or 0 for an absent one.</summary>
    /// <exception cref="AskTimeoutException">The replicator did not answer.</exception>
    public Task<ulong[]> ReadAsync(ReplicatedDataType type, string name, CancellationToken cancellation) =>
        Task.WhenAll(Enumerable.Range(0, type.Parts).Select(part => ReadAsync(type.KeyOf(name, part), cancellation)));

    private async Task<ulong> ReadAsync(string key, CancellationToken cancellation) =>
        await _replicas.EnvelopeAsync(key, cancellation) is { } envelope ? Known.GetValue(envelope.Data, Hash).Value : 0;

    private StrongBox<ulong> Hash(IReplicatedData state) =>
        new(BinaryPrimitives.ReadUInt64BigEndian(SHA256.HashData(system.Serialization.Serialize(new DurableDataEnvelope(state)))));
}
