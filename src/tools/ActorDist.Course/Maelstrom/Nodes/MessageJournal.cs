using ActorDist.Course.Maelstrom.Network;
using ActorDist.Course.Maelstrom.Protocol;
using ActorDist.Harness.Runs;

namespace ActorDist.Course.Maelstrom.Nodes;

/// <summary>Counts all network messages and keeps a bounded number of them.</summary>
/// <param name="nodes">The nodes' names.</param>
/// <param name="showSent">An optional callback for each sent message.</param>
/// <param name="showReceived">An optional callback for each delivered message.</param>
internal sealed class MessageJournal(IReadOnlyList<string> nodes, Action<Message>? showSent, Action<Message>? showReceived)
{
    /// <summary>Messages beyond this limit are only counted.</summary>
    private const int MostKept = 200_000;

    private readonly Lock _lock = new();
    private readonly List<RunMessage> _messages = [];
    private MessageCounts _counts = new(0, 0);

    /// <summary>Messages lost to partitions, random loss or a dead receiver.</summary>
    public long Lost { get; private set; }

    /// <summary>How many were sent from one node to another.</summary>
    public long BetweenNodes { get; private set; }

    /// <summary>The counts of all delivered and lost messages.</summary>
    public MessageCounts Counts
    {
        get
        {
            lock (_lock)
                return _counts;
        }
    }

    /// <summary>Whether a name belongs to a node, running or not.</summary>
    public bool Knows(string name) => nodes.Contains(name, StringComparer.Ordinal);

    /// <summary>A message was sent.</summary>
    public void Sent(Message message)
    {
        if (Knows(message.Source) && Knows(message.Destination) && !string.Equals(message.Source, message.Destination, StringComparison.Ordinal))
            BetweenNodes++;
        showSent?.Invoke(message);
    }

    /// <summary>Records a delivered or lost message.</summary>
    /// <param name="message">The message.</param>
    /// <param name="sent">When it was sent.</param>
    /// <param name="received">The arrival time, or null if it was lost.</param>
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

    /// <summary>Returns a window of messages in send order, about three quarters of them before the given time.</summary>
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
