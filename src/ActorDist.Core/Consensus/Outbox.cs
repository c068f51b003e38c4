namespace ActorDist.Core.Consensus;

/// <summary>
/// The output of one replica step. The caller sends the messages, delivers the completions and clears the outbox before the next step. None
/// of it needs to wait for the disk, because the replica holds back such output itself.
/// </summary>
internal sealed class Outbox
{
    /// <summary>Messages to other replicas. Losing, doubling or reordering them does no harm.</summary>
    public IList<Envelope> Messages { get; } = [];

    /// <summary>Answers to requests.</summary>
    public IList<Completion> Completions { get; } = [];

    /// <summary>Empties the box for the next step.</summary>
    public void Clear()
    {
        Messages.Clear();
        Completions.Clear();
    }
}
