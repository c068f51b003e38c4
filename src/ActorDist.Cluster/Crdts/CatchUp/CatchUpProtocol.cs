using System.Collections.Immutable;
using ActorDist.Core.Consensus;
using Akka.Actor;

namespace ActorDist.Cluster.Crdts.CatchUp;

/// <summary>What members tell each other when they compare what is on their disks.</summary>
internal static class CatchUpProtocol
{
    /// <summary>Crosses nodes; bound to <see cref="CatchUpSerializer"/>.</summary>
    public interface ICatchUpMessage;

    /// <summary>Asks for the keys behind one; behind an empty one are all.</summary>
    public sealed record AskPage(string After) : ICatchUpMessage;

    /// <summary>
    /// Within a node: compares with the old replicas, once a round; answered by a <see cref="Core.Consensus.StoreReport"/>.
    /// </summary>
    public sealed record HandOver(long Epoch, long Round, IReadOnlyList<Address> OldReplicas) : INoSerializationVerificationNeeded;

    /// <summary>Within a node: compares with every member that can be reached once more; answered by <see cref="Akka.Done"/> when none is left.</summary>
    public sealed record CompareWithAll : INoSerializationVerificationNeeded;

    /// <summary>The answer: some keys in their order, and whether they are the last.</summary>
    public sealed record Page(string After, ImmutableArray<StoredState> States, bool IsLast) : ICatchUpMessage;

    /// <summary>Asks how long the objects were in use. Answered with <see cref="Use"/>.</summary>
    public sealed record AskUse : ICatchUpMessage
    {
        private AskUse()
        {
        }

        public static AskUse Instance { get; } = new();
    }

    /// <summary>How long the objects were in use, as far as a member knows.</summary>
    public sealed record Use(ReplicaId Disk, long Milliseconds) : ICatchUpMessage;
}
