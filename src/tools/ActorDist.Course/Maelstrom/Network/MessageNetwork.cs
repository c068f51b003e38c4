using System.Runtime.InteropServices;
using ActorDist.Course.Maelstrom.Protocol;
using ActorDist.NodeVerification.Simulation;

namespace ActorDist.Course.Maelstrom.Network;

/// <summary>
/// A simulated network that delays, drops and reorders messages. The caller supplies the time, so the same seed and calls give the same
/// deliveries.
/// </summary>
internal sealed class MessageNetwork(Latency latency, SeededRandom random)
{
    private readonly PriorityQueue<Delivery, (long At, long Id)> _underWay = new();
    private readonly HashSet<(string From, string To)> _cut = [];
    private long _next;

    /// <summary>The next arrival time, or null if no message is in flight.</summary>
    public long? NextAt => _underWay.TryPeek(out _, out var first) ? first.At : null;

    /// <summary>The loss rate per thousand for non-client messages.</summary>
    public int LossPerMille { get; set; }

    /// <summary>The extra delay of non-client messages, in nanoseconds.</summary>
    public long Delay { get; set; }

    /// <summary>How many messages faults have dropped or delayed.</summary>
    public long Affected { get; private set; }

    /// <summary>Cuts a link in one direction, which also drops its messages in flight.</summary>
    public void Cut(string from, string to) => _cut.Add((from, to));

    /// <summary>Removes all faults.</summary>
    public void Heal()
    {
        _cut.Clear();
        LossPerMille = 0;
        Delay = 0;
    }

    /// <summary>Schedules a message for delivery.</summary>
    /// <param name="message">The message.</param>
    /// <param name="now">Nanoseconds on the run's clock.</param>
    public void Send(Message message, long now)
    {
        message = message with { Id = _next++ };
        var isNear = message.IsOfClient;
        var isLost = !isNear && random.Chance(LossPerMille);
        Affected += isLost || (!isNear && Delay > 0) ? 1 : 0;
        _underWay.Enqueue(
            new Delivery(message, now, isLost),
            (isNear ? now : now + Delay + latency.Draw(random), message.Id));
    }

    /// <summary>Dequeues the next due message, even a lost one. Returns null if none is due.</summary>
    public Delivery? Take(long now)
    {
        if (!_underWay.TryPeek(out var first, out var place) || place.At > now)
            return null;
        _underWay.Dequeue();
        var isCut = _cut.Contains((first.Message.Source, first.Message.Destination));
        Affected += isCut ? 1 : 0;
        return first with { IsLost = first.IsLost || isCut };
    }
}

/// <summary>A message that was delivered or lost.</summary>
/// <param name="Message">The message.</param>
/// <param name="Sent">When it was sent.</param>
/// <param name="IsLost">Whether it was lost on the way.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct Delivery(Message Message, long Sent, bool IsLost);
