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
    // Epochs from 2^63 belong to editors, in one block per UID.
    private const ulong FirstAuthor = 1UL << 63;
    private const ulong AuthorsPerUid = 1UL << 31;

    /// <summary>Returns the origin of a node incarnation. Every node computes the same value.</summary>
    public static Origin Of(UniqueAddress node)
    {
        Span<byte> hash = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(Encoding.UTF8.GetBytes(node.Address.ToString()), hash);
        var replica = new ReplicaId(BinaryPrimitives.ReadUInt64BigEndian(hash), BinaryPrimitives.ReadUInt64BigEndian(hash[8..]));
        // Add 1 because epochs start at 1 and a UID may be 0.
        return new Origin(replica, (ulong)(uint)node.Uid + 1);
    }

    /// <summary>Returns the origin that a node incarnation issues to one editor of a document.</summary>
    public static Origin Author(UniqueAddress node, uint number) =>
        Of(node) with { Epoch = FirstAuthor + ((uint)node.Uid * AuthorsPerUid) + (number % AuthorsPerUid) };

    /// <summary>Returns the origin of the incarnation that issued an author. A node's own origin is returned unchanged.</summary>
    public static Origin IssuerOf(Origin origin) =>
        origin.Epoch < FirstAuthor ? origin : origin with { Epoch = ((origin.Epoch - FirstAuthor) / AuthorsPerUid) + 1 };
}
