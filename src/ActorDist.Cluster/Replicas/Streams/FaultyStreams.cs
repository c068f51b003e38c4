using ActorDist.Cluster.Faults.Table;
using ActorDist.Core.Consensus;
using ActorDist.Faults.Table;
using Google.Protobuf;

namespace ActorDist.Cluster.Replicas.Streams;

/// <summary>Applies injected link faults to the replica streams. Used only if faults are enabled.</summary>
internal sealed class FaultyStreams(IReplicaStreams streams, NodeFaults faults, StreamFlows flows) : IReplicaStreams
{
    private readonly Dictionary<ReplicaId, LinkSender<IMessage>> _senders = [];
    private readonly Lock _writing = new();

    /// <inheritdoc/>
    public bool IsConnected(ReplicaId to)
    {
        lock (_writing)
            return streams.IsConnected(to);
    }

    /// <inheritdoc/>
    public void Send(ReplicaId to, IMessage frame)
    {
        if (SenderOf(to) is { } sender)
            sender.Send(frame, frame.CalculateSize());
        else
            Write(to, frame);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        foreach (var sender in _senders.Values)
            sender.Dispose();
        lock (_writing)
            streams.Dispose();
    }

    private LinkSender<IMessage>? SenderOf(ReplicaId to)
    {
        if (_senders.TryGetValue(to, out var known))
            return known;
        if (flows.With(to) is not { } flow)
            return null;
        var sender = new LinkSender<IMessage>(faults, flow, frame => Write(to, frame));
        _senders.Add(to, sender);
        return sender;
    }

    /// <summary>Writes a frame under a lock, because delayed frames are written from a different thread than the engine's.</summary>
    private bool Write(ReplicaId to, IMessage frame)
    {
        lock (_writing)
            streams.Send(to, frame);
        return true;
    }
}
