using System.Text.Json.Nodes;
using System.Threading.Channels;
using ActorDist.Cluster.Crdts.Types;
using ActorDist.Core.Clocks;
using Akka.Actor;

namespace ActorDist.Cluster.Crdts.Operations;

/// <summary>The local messages of <see cref="OperationActor"/>.</summary>
internal static class OperationProtocol
{
    public const string NotAReplica = "operation-based CRDTs require a replica that is not joining or leaving. Use a node from 'pbm replicas show'";

    /// <summary>Creates the CRDT if it does not exist. The reply is <see cref="CrdtOutcome"/>.</summary>
    internal sealed record Create(CrdtName Name) : INoSerializationVerificationNeeded;

    /// <summary>Updates a CRDT. The reply is <see cref="CrdtOutcome"/>.</summary>
    internal sealed record Change(CrdtName Name, CrdtChange What, CrdtLevel Level) : INoSerializationVerificationNeeded;

    /// <summary>Deletes a CRDT permanently. The reply is <see cref="CrdtOutcome"/>.</summary>
    internal sealed record Delete(CrdtName Name, CrdtLevel Level) : INoSerializationVerificationNeeded;

    /// <summary>Reads a CRDT. The reply is <see cref="Shown"/>.</summary>
    internal sealed record Show(CrdtName Name) : INoSerializationVerificationNeeded;

    /// <summary>A CRDT's value and internal state, and the operations that they include.</summary>
    internal sealed record Shown(JsonNode Value, JsonObject Raw, VectorClock Delivered) : INoSerializationVerificationNeeded
    {
        /// <summary>The node that has this state, or null for this node.</summary>
        public Address? Replica { get; init; }

        /// <summary>Whether the node lacks the CRDT, so that this is the type's empty value.</summary>
        public bool IsMissing { get; init; }
    }

    /// <summary>Subscribes to a CRDT's current and future values until <see cref="Unfollow"/>.</summary>
    internal sealed record Follow(CrdtName Name, ChannelWriter<CrdtView> Views) : INoSerializationVerificationNeeded;

    /// <summary>
    /// Starts or polls a handover round during a replica set change. The reply is a
    /// <see cref="Core.Consensus.Reconfiguring.StoreReport"/>.
    /// </summary>
    internal sealed record HandOver(long Epoch, long Round) : INoSerializationVerificationNeeded;

    /// <summary>
    /// Compares with another node's answer to <see cref="OperationFrame.Question"/>; answered by <see cref="MissingOperations"/>.
    /// </summary>
    internal sealed record FindMissing(OperationFrame Has) : INoSerializationVerificationNeeded;

    /// <summary>
    /// Names a CRDT with operations missing on this node, or null if there is none. They will arrive only if this node is a replica.
    /// </summary>
    internal sealed record MissingOperations(string? Object, bool IsReplica) : INoSerializationVerificationNeeded;

    /// <summary>Cancels a subscription.</summary>
    internal sealed record Unfollow(CrdtName Name, ChannelWriter<CrdtView> Views) : INoSerializationVerificationNeeded;
}
