using System.Runtime.InteropServices;
using ActorDist.Cluster.Events;
using ActorDist.Cluster.Quorum.Channel;
using ActorDist.Cluster.Replicas;
using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;
using static ActorDist.Core.Quorum.QuorumProtocol;

namespace ActorDist.Cluster.Quorum.Replication;

/// <summary>Batches outgoing messages into one frame per peer, stamped with the event log's Lamport time.</summary>
internal sealed class OutgoingQuorumFrames(IQuorumChannel channel, NodeEventLog events)
{
    /// <summary>A frame is sent once it reaches this size. A larger message gets its own frame.</summary>
    private const int FrameBytes = 128 * 1024;

    private readonly Dictionary<ReplicaId, Gathering> _frames = [];
    private long _requests;
    private long _handOff;
    private long _antiEntropy;

    /// <summary>The bytes sent so far.</summary>
    public QuorumTraffic Traffic => new(_requests, _handOff, _antiEntropy);

    public void Add(in QuorumEnvelope envelope)
    {
        var message = QuorumCodec.Encode(envelope.Message);
        var bytes = message.CalculateSize();
        Count(envelope.Message, bytes);
        ref var gathering = ref CollectionsMarshal.GetValueRefOrAddDefault(_frames, envelope.To, out _);
        if (gathering.Frame is not null && (gathering.Frame.Epoch != envelope.Epoch || bytes > FrameBytes))
            Send(envelope.To, ref gathering);
        gathering.Frame ??= new Schema.Frame
        {
            Cluster = envelope.Cluster,
            From = ReplicaWire.Encode(envelope.From),
            To = ReplicaWire.Encode(envelope.To),
            Epoch = envelope.Epoch,
        };
        gathering.Frame.Messages.Add(message);
        gathering.Bytes += bytes;
        if (gathering.Bytes >= FrameBytes)
            Send(envelope.To, ref gathering);
    }

    /// <summary>Sends everything gathered.</summary>
    public void Flush()
    {
        foreach (var to in _frames.Keys)
            Send(to, ref CollectionsMarshal.GetValueRefOrNullRef(_frames, to));
    }

    private void Count(Message message, int bytes)
    {
        _ = message switch
        {
            HandOff or HandedOff => _handOff += bytes,
            CompareBranches or BranchesDiffer or CompareLeaves or LeavesDiffer or CompareKeys or KeysDiffer or Absorb => _antiEntropy += bytes,
            _ => _requests += bytes,
        };
    }

    private void Send(ReplicaId to, ref Gathering gathering)
    {
        gathering.Frame?.Lamport = events.Clock.Time;
        if (gathering.Frame is not null)
            channel.Send(to, gathering.Frame);
        gathering = default;
    }

    [StructLayout(LayoutKind.Auto)]
    private struct Gathering
    {
        public Schema.Frame? Frame;
        public int Bytes;
    }
}
