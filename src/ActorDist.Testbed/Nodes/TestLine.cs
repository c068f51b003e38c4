using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text.Json;
using ActorDist.Cluster.Faults.Links;
using ActorDist.Faults.Tested;

namespace ActorDist.Testbed.Nodes;

/// <summary>The test's control channel to its node processes. It listens on 127.0.0.1 and requires a shared secret.</summary>
internal sealed class TestLine : IDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(20);

    private readonly TcpListener _door = new(IPAddress.Loopback, 0);
    private readonly string _secret = RandomNumberGenerator.GetHexString(32);
    private readonly ConcurrentDictionary<string, Caller> _callers = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, TaskCompletionSource> _awaited = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, string> _addresses = new(StringComparer.Ordinal);
    private readonly ConcurrentQueue<(string Node, Caller Caller)> _allCallers = [];
    private readonly ConcurrentDictionary<long, TaskCompletionSource<LineReport?>> _orders = new();
    private readonly TestedCluster _cluster;
    private long _number;

    public TestLine(TestedCluster cluster)
    {
        _cluster = cluster;
        _door.Start();
        _ = AnswerAsync();
    }

    /// <summary>The connection string for a node's process: endpoint, secret and node name.</summary>
    public string Invite(string node) => $"{_door.LocalEndpoint} {_secret} {node}";

    /// <summary>Completes when a node that is about to start has started.</summary>
    public Task StartedAsync(string node) =>
        (_awaited[node] = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously)).Task;

    /// <summary>The frame counts that each of a node's processes reported last.</summary>
    public IEnumerable<LineSeen> SeenBy(string node) =>
        _allCallers.Where(each => string.Equals(each.Node, node, StringComparison.Ordinal)).SelectMany(each => each.Caller.Seen);

    /// <summary>Closes the connection to a node that has exited.</summary>
    public void Forget(string node)
    {
        if (_callers.TryRemove(node, out var caller))
            caller.Dispose();
    }

    /// <summary>Sends a node its link rules. Optionally waits until they are applied and returns the node's report.</summary>
    public async Task<LineReport?> OrderAsync(string node, IReadOnlyList<LinkFault> links, bool isAwaited, bool asksForMembers = false)
    {
        if (!_callers.TryGetValue(node, out var caller))
            return null;
        var number = Interlocked.Increment(ref _number);
        var done = _orders[number] = new TaskCompletionSource<LineReport?>(TaskCreationOptions.RunContinuationsAsynchronously);
        caller.Say(new LineOrder(number, _addresses, [.. links.Select(LineLink.Of)]) { AsksForMembers = asksForMembers });
        if (isAwaited && await Task.WhenAny(done.Task, caller.Ended, Task.Delay(Patience)) is var first && first != done.Task && first != caller.Ended)
            throw new TimeoutException($"{node} did not answer the testbed within {Patience.TotalSeconds:0} s.");
        return done.Task.IsCompleted ? await done.Task : null;
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _door.Dispose();
        foreach (var caller in _callers.Values)
            caller.Dispose();
    }

    private async Task AnswerAsync()
    {
        try
        {
            while (true)
                _ = HearAsync(await _door.AcceptTcpClientAsync());
        }
        catch (Exception e) when (e is SocketException or ObjectDisposedException)
        {
            // The test is over.
        }
    }

    private async Task HearAsync(TcpClient socket)
    {
        using var caller = new Caller(socket);
        try
        {
            if (await caller.HearAsync<LineHello>() is not { } hello || !string.Equals(hello.Secret, _secret, StringComparison.Ordinal))
                return;
            _callers[hello.Node] = caller;
            _allCallers.Enqueue((hello.Node, caller));
            while (await caller.HearAsync<LineReport>() is { } report)
            {
                if (report.Done is { } number)
                {
                    caller.Seen = report.Seen;
                    if (_orders.TryRemove(number, out var order))
                        order.TrySetResult(report);
                }

                if (report.Address is { } address)
                {
                    _cluster[hello.Node].Address = _addresses[hello.Node] = address;

                    // Link rules use node names, so every node needs the new address to apply them.
                    await Task.WhenAll(_callers.Keys.Select(node => OrderAsync(node, _cluster.LinksOf(node), isAwaited: false)));
                    if (!report.IsStarting && _awaited.TryRemove(hello.Node, out var awaited))
                        awaited.TrySetResult();
                }
            }
        }
        catch (Exception e) when (e is IOException or JsonException or ObjectDisposedException)
        {
            // The process was killed in the middle of a message.
        }
    }

    private sealed class Caller(TcpClient socket) : IDisposable
    {
        private readonly StreamReader _reader = new(socket.GetStream());
        private readonly StreamWriter _writer = new(socket.GetStream()) { AutoFlush = true, NewLine = "\n" };
        private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public IReadOnlyList<LineSeen> Seen { get; set; } = [];

        public Task Ended => _ended.Task;

        public async Task<T?> HearAsync<T>()
            where T : class => await _reader.ReadLineAsync() is { } line ? JsonSerializer.Deserialize<T>(line) : null;

        public void Say<T>(T message)
        {
            try
            {
                lock (_writer)
                    _writer.WriteLine(JsonSerializer.Serialize(message));
            }
            catch (Exception e) when (e is IOException or ObjectDisposedException)
            {
                // The process has exited, so the message is no longer needed.
            }
        }

        public void Dispose()
        {
            _ended.TrySetResult();
            socket.Dispose();
        }
    }
}
