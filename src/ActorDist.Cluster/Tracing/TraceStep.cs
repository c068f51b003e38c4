namespace ActorDist.Cluster.Tracing;

/// <summary>One node's record of a send, a receive or a local action.</summary>
/// <param name="Kind">Which of them.</param>
/// <param name="Message">The message, or the text of a note.</param>
/// <param name="Peer">The other node's name or Akka address. Empty if Cluster.Sharding chooses it.</param>
/// <param name="Lamport">The time of the node's event log.</param>
/// <param name="SenderLamport">The sender's time that arrived with the message, or 0.</param>
/// <param name="Ticks">The node's wall clock.</param>
internal sealed record TraceStep(StepKind Kind, TracedMessage Message, string Peer, ulong Lamport, ulong SenderLamport, long Ticks)
{
    /// <summary>Replaces the Akka addresses in one node's steps by node names. The address of a local actor has no host.</summary>
    public static TraceStep[] WithNames(string node, TraceStep[] steps, IReadOnlyDictionary<string, string> names) => Array.ConvertAll(steps, step =>
        step with { Peer = step.Peer.StartsWith("akka://", StringComparison.Ordinal) ? node : names.GetValueOrDefault(step.Peer, step.Peer) });
}

/// <summary>The kind of a trace step. Its numeric values are sent between nodes.</summary>
internal enum StepKind
{
    Note,
    Send,
    Receive,
}

/// <summary>A protocol message as a trace shows it.</summary>
/// <param name="Subject">The key that it is about. Empty in a reply that names only its exchange.</param>
/// <param name="Exchange">Equal for requests and their replies, such as one ballot. Empty for background replication.</param>
/// <param name="Text">Its first word is the message's type.</param>
/// <param name="ExpectsReply">Whether the protocol answers it.</param>
internal sealed record TracedMessage(string Subject, string Exchange, string Text, bool ExpectsReply = false)
{
    public string Type => Text.Split(' ')[0];
}
