using System.Runtime.InteropServices;
using ActorDist.Cluster.Events;
using ActorDist.Cluster.Registers.Channel;
using ActorDist.Cluster.Replicas;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Repair;

namespace ActorDist.Cluster.Registers.Replication;

/// <summary>Batches the outgoing messages of an engine turn into one frame per peer.</summary>
internal sealed class OutgoingFrames(ReplicaId self, IReplicaChannel channel)
{
    /// <summary>A frame is sent once it reaches this estimated size.</summary>
    private const int FrameBytes = 256 * 1024;

    /// <summary>The estimated overhead of a message, excluding its payload.</summary>
    private const int MessageBytes = 128;

    /// <summary>The longest time that a non-urgent message waits for other traffic to its peer, in milliseconds.</summary>
    private const long LongestWait = 5;

    private readonly Dictionary<ReplicaId, Gathering> _frames = [];

    /// <summary>The source of the frames' Lamport time.</summary>
    public NodeEventLog? Events { get; init; }

    public RegisterTrace? Trace { get; init; }

    /// <summary>The cluster named in every frame.</summary>
    public string Cluster { get; set; } = "";

    /// <summary>
    /// The time at which <see cref="Flush"/> must send deferred frames, or <see cref="long.MaxValue"/> if there are none.
    /// </summary>
    public long NextWake { get; private set; } = long.MaxValue;

    public void Add(in Envelope envelope)
    {
        if (Trace is { IsOn: true })
            Trace.Sent(envelope);
        ref var gathering = ref At(envelope.To);
        if (gathering.Frame is { Messages.Count: > 0 } or { Repairs.Count: > 0 } && gathering.Frame.Epoch != envelope.Epoch)
            Send(envelope.To, ref gathering);
        var frame = Open(envelope.To, ref gathering, envelope.MayWait);
        frame.Epoch = envelope.Epoch;
        if (envelope.Message is RepairProtocol.RepairMessage repair)
            frame.Repairs.Add(RepairCodec.Encode(repair));
        else
            frame.Messages.Add(FrameCodec.Encode(envelope.Message));
        Grow(envelope.To, ref gathering, SizeOf(envelope.Message));
    }

    public void Add(ReplicaId to, Schema.Forward forward)
    {
        if (Trace is { IsOn: true })
            Trace.Sent(to, forward);
        ref var gathering = ref At(to);
        Open(to, ref gathering, mayWait: false).Forwards.Add(forward);
        Grow(to, ref gathering, forward.Body.Length);
    }

    public void Add(ReplicaId to, Schema.ForwardReply reply)
    {
        if (Trace is { IsOn: true })
            Trace.Sent(to, reply);
        ref var gathering = ref At(to);
        Open(to, ref gathering, mayWait: false).Replies.Add(reply);
        Grow(to, ref gathering, reply.Reply.Length);
    }

    public void Add(ReplicaId to, Schema.Changed changed)
    {
        ref var gathering = ref At(to);
        Open(to, ref gathering, mayWait: false).Changes.Add(changed);
        Grow(to, ref gathering, changed.Content.Length);
    }

    /// <summary>Sends the buffered frames. A frame with only non-urgent messages is deferred until its deadline.</summary>
    public void Flush(long now)
    {
        var isDue = now >= NextWake;
        if (isDue)
            NextWake = long.MaxValue;
        foreach (var to in _frames.Keys)
        {
            ref var gathering = ref At(to);
            if (isDue || gathering.IsUrgent)
                Send(to, ref gathering);
            else if (gathering.Frame is not null)
                NextWake = Math.Min(NextWake, now + LongestWait);
        }
    }

    private static int SizeOf(RegisterProtocol.Message message) => message switch
    {
        RegisterProtocol.Accept accept => accept.State.Length,
        RegisterProtocol.Promise promise => promise.State.Length,
        RegisterProtocol.Sample sample => sample.State.Length,
        RegisterProtocol.ChosenSample sample => sample.State.Length,
        RegisterProtocol.Page page => page.Registers.Sum(register => register.State.Length + MessageBytes),
        RegisterProtocol.ChosenNotice notice => notice.Registers.Count * MessageBytes,
        RepairProtocol.Difference difference => SizeOf(difference.Page),
        _ => 0,
    };

    private ref Gathering At(ReplicaId to) => ref CollectionsMarshal.GetValueRefOrAddDefault(_frames, to, out _);

    private Schema.Frame Open(ReplicaId to, ref Gathering gathering, bool mayWait)
    {
        gathering.IsUrgent |= !mayWait;
        return gathering.Frame ??= new Schema.Frame { Cluster = Cluster, From = ReplicaWire.Encode(self), To = ReplicaWire.Encode(to) };
    }

    private void Grow(ReplicaId to, ref Gathering gathering, int bytes)
    {
        gathering.Bytes += bytes + MessageBytes;
        if (gathering.Bytes >= FrameBytes)
            Send(to, ref gathering);
    }

    private void Send(ReplicaId to, ref Gathering gathering)
    {
        gathering.Frame?.Lamport = Events?.Clock.Time ?? 0;
        if (gathering.Frame is not null)
            channel.Send(to, gathering.Frame);
        gathering = default;
    }

    [StructLayout(LayoutKind.Auto)]
    private struct Gathering
    {
        public Schema.Frame? Frame;
        public int Bytes;
        public bool IsUrgent;
    }
}
