namespace ActorDist.Core.Quorum;

/// <summary>
/// The output of one replica step. The caller sends the messages, delivers the completions and clears the outbox before the next step. None
/// of it needs to wait for the disk, because the replica holds back such output itself.
/// </summary>
internal sealed class QuorumOutbox
{
    /// <summary>Messages to other replicas. The protocol tolerates loss, duplication and reordering.</summary>
    public IList<QuorumEnvelope> Messages { get; } = [];

    /// <summary>Answers to requests.</summary>
    public IList<QuorumCompletion> Completions { get; } = [];

    /// <summary>Monitoring events.</summary>
    public IList<QuorumNotice> Notices { get; } = [];

    /// <summary>Empties the box for the next step.</summary>
    public void Clear()
    {
        Messages.Clear();
        Completions.Clear();
        Notices.Clear();
    }
}
