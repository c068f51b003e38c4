using ActorDist.Lab.Maelstrom.Network;
using ActorDist.Lab.Maelstrom.Protocol;
using ActorDist.Lab.Runs;

namespace ActorDist.Lab.Maelstrom.Nodes;

/// <summary>What went over the network: all of it counted, and the messages themselves up to a bound.</summary>
/// <param name="nodes">The nodes' names.</param>
/// <param name="showSent">Shows people a message when it is sent; null where they did not ask.</param>
/// <param name="showReceived">The same when it arrives.</param>
internal sealed class MessageJournal(IReadOnlyList<string> nodes, Action<Message>? showSent, Action<Message>? showReceived)
{
    /// <summary>More are counted only.</summary>
    private const int MostKept = 200_000;

    private readonly Lock _lock = new();
    private readonly List<RunMessage> _messages = [];
    private MessageCounts _counts = new(0, 0);

    /// <summary>How many were lost, on links that were cut, by chance or because their receiver was away.</summary>
    public long Lost { get; private set; }

    /// <summary>How many were sent from one node to another.</summary>
    public long BetweenNodes { get; private set; }

    /// <summary>How many there were.</summary>
    public MessageCounts Counts
    {
        get
        {
            lock (_lock)
                return _counts;
        }
    }

    /// <summary>Whether a name is a node's, whether that runs now or not.</summary>
    public bool Knows(string name) => nodes.Contains(name, StringComparer.Ordinal);

    /// <summary>A message was sent.</summary>
    public void Sent(Message message)
    {
        if (Knows(message.Source) && Knows(message.Destination) && !string.Equals(message.Source, message.Destination, StringComparison.Ordinal))
            BetweenNodes++;
        showSent?.Invoke(message);
    }

    /// <summary>A message came to the end of its way.</summary>
    /// <param name="message">The message.</param>
    /// <param name="sent">When it was sent.</param>
    /// <param name="received">When it arrived; null where it was lost.</param>
    public void Arrived(Message message, long sent, long? received)
    {
        lock (_lock)
        {
            _counts = _counts.With(message);
            Lost += received is null ? 1 : 0;
            if (_messages.Count < MostKept)
                _messages.Add(new RunMessage(sent, received, message.Source, message.Destination, message.Type, message.Number, message.InReplyTo));
        }

        if (received is not null)
            showReceived?.Invoke(message);
    }

    /// <summary>The messages in the order in which they were sent, those around a time of the run: the last before it, and a few after.</summary>
    /// <param name="time">The time.</param>
    /// <param name="most">How many.</param>
    public IReadOnlyList<RunMessage> Around(long time, int most)
    {
        lock (_lock)
        {
            RunMessage[] inOrder = [.. _messages.OrderBy(message => message.Sent)];
            var before = inOrder.Count(message => message.Sent <= time);
            var first = Math.Max(0, Math.Min(before - (most * 3 / 4), inOrder.Length - most));
            return inOrder[first..Math.Min(inOrder.Length, first + most)];
        }
    }
}
