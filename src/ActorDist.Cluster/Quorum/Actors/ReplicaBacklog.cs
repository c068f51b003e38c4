namespace ActorDist.Cluster.Quorum.Actors;

/// <summary>
/// Estimates the bytes that were sent to the replica since its last batch. If its disk hangs, senders stop at a limit. A bounded Akka
/// mailbox would also drop the messages that nobody resends, such as <see cref="QuorumMessages.Commit"/>. Thread-safe.
/// </summary>
internal sealed class ReplicaBacklog
{
    public const long MaxBytes = 256 * 1024 * 1024;
    public const string Rejection = "this node's disk is not keeping up; try another node";

    private const long BytesPerMessage = 256;
    private long _bytes;

    public bool IsFull => Volatile.Read(ref _bytes) >= MaxBytes;

    /// <summary>Call it before sending the messages, so that a <see cref="Clear"/> always follows.</summary>
    public void Add(int messages, long payloadBytes) => Interlocked.Add(ref _bytes, (messages * BytesPerMessage) + payloadBytes);

    public void Clear() => Interlocked.Exchange(ref _bytes, 0);
}
