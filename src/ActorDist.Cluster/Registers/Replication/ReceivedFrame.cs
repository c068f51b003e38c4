using ActorDist.Cluster.Engines;
using ActorDist.Cluster.Registers.Channel;
using ActorDist.Cluster.Registers.Watching;
using ActorDist.Cluster.Replicas;
using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Registers.Replication;

/// <summary>A decoded frame from another replica.</summary>
/// <param name="From">The sender.</param>
/// <param name="Cluster">The sender's cluster ID.</param>
/// <param name="To">The intended recipient.</param>
/// <param name="Messages">Consensus and repair messages.</param>
/// <param name="Forwards">Operations forwarded to this node.</param>
/// <param name="Replies">Replies to operations that this node forwarded.</param>
/// <param name="Changes">Chosen states of registers that this node watches.</param>
internal sealed record ReceivedFrame(
    ReplicaId From,
    string Cluster,
    ReplicaId To,
    Envelope[] Messages,
    IReadOnlyList<Schema.Forward> Forwards,
    IReadOnlyList<Schema.ForwardReply> Replies,
    WatchProtocol.Changed[] Changes) : IEngineInput<ReplicaEngine>
{
    public ulong Lamport { get; init; }

    /// <summary>Decodes a frame.</summary>
    /// <exception cref="FormatException">A part of it is malformed.</exception>
    public static ReceivedFrame Decode(Schema.Frame frame)
    {
        var from = ReplicaWire.Decode(frame.From);
        var to = ReplicaWire.Decode(frame.To);
        var count = frame.Messages.Count;
        var messages = count + frame.Repairs.Count == 0 ? [] : new Envelope[count + frame.Repairs.Count];
        for (var i = 0; i < messages.Length; i++)
        {
            var message = i < count ? FrameCodec.Decode(frame.Messages[i]) : RepairCodec.Decode(frame.Repairs[i - count]);
            messages[i] = new Envelope(from, to, frame.Cluster, frame.Epoch, message);
        }

        return new ReceivedFrame(from, frame.Cluster, to, messages, frame.Forwards, frame.Replies, frame.Changes.Count == 0 ? [] : [.. frame.Changes.Select(WatchWire.Decode)])
        {
            Lamport = frame.Lamport,
        };
    }

    /// <inheritdoc/>
    public void Handle(ReplicaEngine engine, long now) => engine.Take(this, now);
}
