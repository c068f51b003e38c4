using ActorDist.Cluster.Faults.Table;
using ActorDist.Faults.Links;

namespace ActorDist.Faults.Table;

/// <summary>
/// Applies a link's rule to one connection: sends, delays or drops its frames, keeping their order. If the delay queue reaches its byte
/// limit, frames are rejected as by a full socket buffer.
/// </summary>
/// <typeparam name="T">A frame.</typeparam>
internal sealed class LinkSender<T> : IDisposable
{
    private readonly Queue<(TimeSpan Due, T Frame, int Bytes)> _waiting = new();
    private readonly Lock _turn = new();
    private readonly NodeFaults _faults;
    private readonly LinkFlow _flow;
    private readonly Func<T, bool> _deliver;
    private readonly ITimer _timer;
    private int _count;
    private long _bytes;
    private TimeSpan _last;

    /// <param name="faults">The node's fault table.</param>
    /// <param name="flow">The channel and the peer.</param>
    /// <param name="deliver">Writes a frame to the socket and returns whether it was accepted. Calls for queued frames are serialized.
    /// Other calls run on the sender's thread.</param>
    public LinkSender(NodeFaults faults, LinkFlow flow, Func<T, bool> deliver)
    {
        (_faults, _flow, _deliver) = (faults, flow, deliver);
        _timer = TimeProvider.System.CreateTimer(_ => Drain(isClosing: false), state: null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        faults.Changed += OnChanged;
    }

    /// <summary>Sends a frame, which must not be modified afterwards.</summary>
    /// <param name="frame">The frame.</param>
    /// <param name="bytes">Its length on the wire.</param>
    /// <returns>False if the queue or socket rejected the frame. A frame dropped by a cut link counts as accepted.</returns>
    public bool Send(T frame, int bytes)
    {
        var rule = _flow.Rule;
        if (rule.Rule.IsCut)
        {
            _flow.Sent.Drop(bytes);
            return true;
        }

        return rule.Pacer is null && Volatile.Read(ref _count) == 0 ? Deliver(frame, bytes) : Enqueue(frame, bytes, rule.Pacer);
    }

    /// <summary>Sends all delayed frames immediately, before the connection closes.</summary>
    public void Flush() => Drain(isClosing: true);

    /// <inheritdoc/>
    public void Dispose()
    {
        _faults.Changed -= OnChanged;
        _timer.Dispose();
    }

    private bool Enqueue(T frame, int bytes, LinkPacer? pacer)
    {
        lock (_turn)
        {
            if (_count > 0 && _bytes + bytes > _faults.Settings.MaxWaiting)
                return false;
            var now = NodeFaults.Now;
            var due = pacer is null ? now : Arrival(pacer, bytes, now);
            // Frames of a connection keep their order.
            _last = due > _last ? due : _last;
            _waiting.Enqueue((_last, frame, bytes));
            _bytes += bytes;
            _flow.Sent.Delay();
            if (++_count == 1)
                Wake(_last - now);
            return true;
        }
    }

    private static TimeSpan Arrival(LinkPacer pacer, int bytes, TimeSpan now)
    {
        lock (pacer)
            return pacer.Arrival(bytes, now);
    }

    private bool Deliver(T frame, int bytes)
    {
        if (!_deliver(frame))
            return false;
        _flow.Sent.Pass(bytes);
        return true;
    }

    private void OnChanged(object? sender, EventArgs e) => Drain(isClosing: false);

    private void Drain(bool isClosing)
    {
        lock (_turn)
        {
            while (_waiting.TryPeek(out var next))
            {
                var now = NodeFaults.Now;
                // If the link is no longer slow, queued frames are sent immediately.
                if (next.Due > now && !isClosing && _flow.Rule.Pacer is not null)
                {
                    Wake(next.Due - now);
                    return;
                }

                // A cut also drops the frames in flight. Frames that a closed socket rejects are lost too.
                if (_flow.Rule.Rule.IsCut)
                    _flow.Sent.Drop(next.Bytes);
                else
                    Deliver(next.Frame, next.Bytes);
                _waiting.Dequeue();
                _bytes -= next.Bytes;
                // Decrement after delivery, so that a new frame cannot bypass the queue and overtake this one.
                Volatile.Write(ref _count, _count - 1);
            }
        }
    }

    private void Wake(TimeSpan after) => _timer.Change(after > TimeSpan.Zero ? after : TimeSpan.Zero, Timeout.InfiniteTimeSpan);
}
