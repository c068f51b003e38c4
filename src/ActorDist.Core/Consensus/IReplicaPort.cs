using ActorDist.Core.Consensus.Accepting;

namespace ActorDist.Core.Consensus;

/// <summary>The services that a replica provides to its components: proposer, state copy, reconfiguration and collection.</summary>
internal interface IReplicaPort
{
    /// <summary>Time of the step under way, in milliseconds of the owner's clock.</summary>
    long Now { get; }

    /// <summary>The configuration in force.</summary>
    Configuration Configuration { get; }

    /// <summary>Sends a message to a set of members, which may include this replica.</summary>
    /// <param name="members">The recipients, as bits by position.</param>
    /// <param name="message">The message.</param>
    /// <param name="spare">Recipients whose copy may be delayed (<see cref="Envelope.MayWait"/>).</param>
    void Send(uint members, RegisterProtocol.Message message, uint spare = 0);

    /// <summary>Answers a request.</summary>
    void Complete(RegisterRequest request, in Outcome outcome);

    /// <summary>The local acceptor's record, which may not be durable yet.</summary>
    RegisterRecord Peek(RegisterKey key);

    /// <summary>Makes the local acceptor promise a ballot, without sending any message.</summary>
    void Promise(RegisterKey key, Ballot ballot);

    /// <summary>A ballot became known to be chosen.</summary>
    /// <param name="key">The register's key.</param>
    /// <param name="ballot">The ballot.</param>
    /// <param name="isNew">It was chosen just now, so the others do not know yet.</param>
    void Chosen(RegisterKey key, Ballot ballot, bool isNew);

    /// <summary>Submits an internal request to the local proposer. The outcome goes to the requesting component.</summary>
    void Submit(RegisterRequest request);

    /// <summary>Adopts a configuration decided by consensus, if it is newer.</summary>
    void Learn(Configuration configuration);

    /// <summary>Saves the metadata. Replies to other replicas are held until it is durable.</summary>
    void SaveMeta(ReplicaMeta meta);
}
