using System.Collections.Immutable;
using ActorDist.Core.Consensus;
using Akka.Actor;

namespace ActorDist.Cluster.Crdts.CatchUp;

/// <summary>The messages that members use to compare their stored CRDTs.</summary>
internal static class CatchUpProtocol
{
    /// <summary>A remote message, serialized by <see cref="CatchUpSerializer"/>.</summary>
    public interface ICatchUpMessage;

    /// <summary>Requests the keys after the given one. An empty key starts at the beginning.</summary>
    public sealed record AskPage(string After) : ICatchUpMessage;

    /// <summary>
    /// A local request to compare with the old replicas once per round. The reply is a
    /// <see cref="Core.Consensus.Reconfiguring.StoreReport"/>.
    /// </summary>
    public sealed record HandOver(long Epoch, long Round, IReadOnlyList<Address> OldReplicas) : INoSerializationVerificationNeeded;

    /// <summary>
    /// A local request to compare with every reachable member. The reply is <see cref="Akka.Done"/> after the last comparison.
    /// </summary>
    public sealed record CompareWithAll : INoSerializationVerificationNeeded;

    /// <summary>A page of keys and their digests, in key order.</summary>
    public sealed record Page(string After, ImmutableArray<StoredState> States, bool IsLast) : ICatchUpMessage;

    /// <summary>Requests the cumulative uptime of the CRDT store. The reply is <see cref="Use"/>.</summary>
    public sealed record AskUse : ICatchUpMessage
    {
        private AskUse()
        {
        }

        public static AskUse Instance { get; } = new();
    }

    /// <summary>The cumulative uptime of the CRDT store, as known to one member.</summary>
    public sealed record Use(ReplicaId Disk, long Milliseconds) : ICatchUpMessage;
}
