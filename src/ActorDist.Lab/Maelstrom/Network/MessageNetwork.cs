using System.Runtime.InteropServices;
using ActorDist.Lab.Maelstrom.Protocol;
using ActorDist.Lab.Simulation;

namespace ActorDist.Lab.Maelstrom.Network;

/// <summary>
/// The network between nodes, clients and services: it delays, loses and reorders messages as it was told and by chance. No clock of its own:
/// the same seed and the same calls give the same deliveries.
/// </summary>
/// <param name="latency">How long messages between nodes, and to services, take.</param>
/// <param name="random">Chance.</param>
internal sealed class MessageNetwork(Latency latency, SeededRandom random)
{
    private readonly PriorityQueue<Delivery, (long At, long Id)> _underWay = new();
    private readonly HashSet<(string From, string To)> _cut = [];
    private long _next;

    /// <summary>When the next message arrives; null where none is under way.</summary>
    public long? NextAt => _underWay.TryPeek(out _, out var first) ? first.At : null;

    /// <summary>Of a thousand messages that involve no client, how many are lost.</summary>
    public int LossPerMille { get; set; }

    /// <summary>How much longer than usual such a message takes, in nanoseconds.</summary>
    public long Delay { get; set; }

    /// <summary>How many messages faults have dropped or delayed.</summary>
    public long Affected { get; private set; }

    /// <summary>What one sends to another is lost from now on, and what is under way.</summary>
    public void Cut(string from, string to) => _cut.Add((from, to));

    /// <summary>Every link is whole again.</summary>
    public void Heal()
    {
        _cut.Clear();
        LossPerMille = 0;
        Delay = 0;
    }

    /// <summary>Takes a message.</summary>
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

    /// <summary>Gives the next message that has arrived, or would have; null where none has.</summary>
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

/// <summary>A message at the end of its way.</summary>
/// <param name="Message">The message.</param>
/// <param name="Sent">When it was sent.</param>
/// <param name="IsLost">Whether it was lost on the way.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct Delivery(Message Message, long Sent, bool IsLost);
