using ActorDist.Cluster.Faults.Table;
using ActorDist.Core.Consensus;
using Google.Protobuf;

namespace ActorDist.Cluster.Replicas.Streams;

/// <summary>The replicas' streams under the node's table of faults; there only where faults are enabled.</summary>
/// <param name="streams">Carries what passes.</param>
/// <param name="faults">The table.</param>
/// <param name="flows">The table's part for each replica.</param>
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

    /// <summary>Frames that waited are written by another thread than the engine's, so both take turns.</summary>
    private bool Write(ReplicaId to, IMessage frame)
    {
        lock (_writing)
            streams.Send(to, frame);
        return true;
    }
}
