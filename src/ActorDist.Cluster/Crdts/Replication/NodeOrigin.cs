using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using ActorDist.Core.Clocks;
using ActorDist.Core.Consensus;
using Akka.Cluster;

namespace ActorDist.Cluster.Crdts.Replication;

/// <summary>
/// Derives a CRDT origin from a node's address and Akka UID. A restarted node gets a new origin, so it cannot reuse counters that were lost
/// in a crash. Akka prunes by the same address and UID, which identifies the origins that will never write again.
/// </summary>
internal static class NodeOrigin
{
    /// <summary>Returns the origin of a node incarnation. Every node computes the same value.</summary>
    public static Origin Of(UniqueAddress node)
    {
        Span<byte> hash = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(Encoding.UTF8.GetBytes(node.Address.ToString()), hash);
        var replica = new ReplicaId(BinaryPrimitives.ReadUInt64BigEndian(hash), BinaryPrimitives.ReadUInt64BigEndian(hash[8..]));
        // Add 1 because epochs start at 1 and a UID may be 0.
        return new Origin(replica, (ulong)(uint)node.Uid + 1);
    }
}
