using System.Text.Json.Nodes;
using ActorDist.Course.Maelstrom.Network;
using ActorDist.Course.Maelstrom.Protocol;
using ActorDist.Course.Maelstrom.Services;

namespace ActorDist.Course.Maelstrom.Nodes;

/// <summary>
/// Carries messages through the simulated network, answers for the services, and lets clients wait for their answers. Thread-safe.
/// </summary>
/// <param name="network">The network.</param>
/// <param name="services">The services by their names.</param>
/// <param name="clock">Nanoseconds since the run's start.</param>
/// <param name="journal">Records delivered and lost messages.</param>
/// <param name="time">Provides the timers.</param>
internal sealed class Exchange(
    MessageNetwork network, IReadOnlyDictionary<string, IService> services, Func<long> clock, MessageJournal journal, TimeProvider time)
    : IDisposable
{
    private readonly Lock _lock = new();
    private readonly Dictionary<string, Connection> _nodes = new(StringComparer.Ordinal);
    private readonly Dictionary<(string Client, long Number), (string Node, TaskCompletionSource<JsonObject?> Answer)> _waiting = [];
    private long _clients;
    private ITimer? _nextDelivery;
    private bool _isDisposed;

    /// <summary>Allocates a client name.</summary>
    public string NewClient() => $"c{Interlocked.Increment(ref _clients) - 1}";

    /// <summary>Adds a node that is starting. Messages from its peers are queued until it has processed init.</summary>
    public void Connect(string node, Action<Message> receive)
    {
        lock (_lock)
            _nodes[node] = new Connection(receive);
    }

    /// <summary>Lets the workload's clients reach a node.</summary>
    public void AdmitClients(string node)
    {
        lock (_lock)
        {
            if (_nodes.TryGetValue(node, out var connection))
                connection.ServesClients = true;
        }
    }

    /// <summary>Removes a node and ends all pending requests to it without a reply.</summary>
    public void Disconnect(string node)
    {
        lock (_lock)
        {
            _nodes.Remove(node);
            foreach (var (_, answer) in _waiting.Values.Where(each => string.Equals(each.Node, node, StringComparison.Ordinal)))
                answer.TrySetResult(null);
        }
    }

    /// <summary>Changes the network.</summary>
    public void Change(Action<MessageNetwork> change)
    {
        lock (_lock)
            change(network);
    }

    /// <summary>Sends a node's message.</summary>
    /// <returns>Whether the destination is a known node, client or service.</returns>
    public bool Send(string sender, Message message)
    {
        lock (_lock)
        {
            // Start delivering peers' messages once the node sends init_ok or calls a peer. Its init handler may need their replies to
            // finish.
            if (message.Type is "init_ok" || journal.Knows(message.Destination))
                _nodes.GetValueOrDefault(sender)?.AdmitPeers();
            Put(message);
            Deliver();
            return Message.IsClient(message.Destination) || services.ContainsKey(message.Destination) || journal.Knows(message.Destination);
        }
    }

    /// <summary>A client asks a node and waits.</summary>
    /// <returns>The answer's body. Null after a timeout, a cancellation or the node's exit.</returns>
    /// <exception cref="NodeDownException">The node is unavailable, so the request was not sent.</exception>
    public async Task<JsonObject?> AskAsync(string client, string node, long number, JsonObject request, TimeSpan patience, CancellationToken cancellation)
    {
        var answer = new TaskCompletionSource<JsonObject?>(TaskCreationOptions.RunContinuationsAsynchronously);
        var message = new Message(client, node, request.DeepClone().AsObject());
        message.Body["msg_id"] = number;
        lock (_lock)
        {
            if (!_nodes.TryGetValue(node, out var connection) || !(connection.ServesClients || message.Type is "init" or "topology"))
                throw new NodeDownException();
            connection.HasInit = true;
            _waiting.Add((client, number), (node, answer));
            Put(message);
            Deliver();
        }

        await using var timeout = time.CreateTimer(_ => answer.TrySetResult(null), state: null, patience, Timeout.InfiniteTimeSpan);
        await using var cancelled = cancellation.Register(() => answer.TrySetResult(null));
        var reply = await answer.Task;
        lock (_lock)
            _waiting.Remove((client, number));
        return reply;
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        lock (_lock)
        {
            _isDisposed = true;
            _nextDelivery?.Dispose();
        }
    }

    private void OnTimer(object? state)
    {
        lock (_lock)
            Deliver();
    }

    private void Put(Message message)
    {
        journal.Sent(message);
        network.Send(message, clock());
    }

    private void Deliver()
    {
        while (network.Take(clock()) is { } delivery)
        {
            var message = delivery.Message;
            var node = _nodes.GetValueOrDefault(message.Destination);
            var service = services.GetValueOrDefault(message.Destination);
            var isClient = Message.IsClient(message.Destination);
            var isLost = delivery.IsLost || (node is null && service is null && !isClient);
            journal.Arrived(message, delivery.Sent, isLost ? null : clock());
            if (isLost)
                continue;
            if (isClient)
                Answer(message);
            else if (service is not null)
                Put(Reply(message, service.Handle(message.Source, message.Body)));
            else
                node!.Receive(message, isFromPeer: journal.Knows(message.Source));
        }

        if (!_isDisposed && network.NextAt is { } next)
        {
            _nextDelivery ??= time.CreateTimer(OnTimer, state: null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
            _nextDelivery.Change(TimeSpan.FromMilliseconds(Math.Max(1, (next - clock()) / 1e6)), Timeout.InfiniteTimeSpan);
        }
    }

    private void Answer(Message message)
    {
        // A late reply is not a protocol error, so ignore it.
        if (message.InReplyTo is { } number && _waiting.TryGetValue((message.Destination, number), out var waiting))
            waiting.Answer.TrySetResult(message.Body);
    }

    private static Message Reply(Message request, JsonObject answer)
    {
        answer["in_reply_to"] = request.Number;
        return new Message(request.Destination, request.Source, answer);
    }

    private sealed class Connection(Action<Message> receive)
    {
        private List<Message>? _queued = [];

        public bool HasInit { get; set; }

        public bool ServesClients { get; set; }

        public void Receive(Message message, bool isFromPeer)
        {
            if (_queued is not null && (isFromPeer || !HasInit))
                _queued.Add(message);
            else
                receive(message);
        }

        public void AdmitPeers()
        {
            _queued?.ForEach(receive);
            _queued = null;
        }
    }
}

/// <summary>The node is unavailable, so the request definitely had no effect.</summary>
internal sealed class NodeDownException : Exception;
