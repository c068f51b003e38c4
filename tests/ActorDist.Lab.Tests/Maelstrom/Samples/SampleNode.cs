using System.Text.Json.Nodes;
using ActorDist.Course.Maelstrom.Nodes;
using ActorDist.Course.Maelstrom.Protocol;

namespace ActorDist.Lab.Tests.Maelstrom.Samples;

/// <summary>A Maelstrom node inside the test process, with an optional defect.</summary>
/// <param name="workload">Selects the program from <see cref="SamplePrograms"/>.</param>
/// <param name="defectOf">The defect of a node, by name; null if the node is correct.</param>
/// <param name="launch">Counts the process starts of the test.</param>
/// <param name="time">The clock.</param>
/// <param name="output">The node's standard output.</param>
internal sealed class SampleNode(string workload, Func<string, string?> defectOf, int launch, VirtualTime time, Action<string> output)
    : INodeProcess
{
    private readonly TaskCompletionSource<int> _ended = new();
    private readonly Dictionary<long, TaskCompletionSource<JsonObject?>> _calls = [];
    private List<Message>? _whilePaused;
    private Handler? _handler;

    public Task<int> Ended => _ended.Task;

    public string Name { get; private set; } = "";

    public string[] Peers { get; private set; } = [];

    public int Launch => launch;

    public int Seconds => (int)time.GetElapsedTime(0).TotalSeconds;

    public string? Defect => defectOf(Name);

    public void Write(Message message) => time.Schedule(TimeSpan.Zero, () => Start(ReceiveAsync(message)));

    public Task KillAsync()
    {
        _ended.TrySetResult(137);
        return Task.CompletedTask;
    }

    public Task<bool> PauseAsync(CancellationToken cancellation)
    {
        _whilePaused = [];
        return Task.FromResult(true);
    }

    public void Resume()
    {
        _whilePaused?.ForEach(Write);
        _whilePaused = null;
    }

    /// <summary>An exception in background work fails the test instead of passing for a defect.</summary>
    public void Start(Task work) => work.GetAwaiter().OnCompleted(() => time.Schedule(TimeSpan.Zero, work.GetAwaiter().GetResult));

    /// <summary>Sends a request once and waits for the reply, or for the timeout if there is one.</summary>
    public Task<JsonObject?> CallAsync(string destination, JsonObject request, TimeSpan? timeout = null)
    {
        var reply = new TaskCompletionSource<JsonObject?>();
        request["msg_id"] = _calls.Count;
        _calls.Add(_calls.Count, reply);
        if (timeout is { } delay && !Ended.IsCompleted)
            time.Schedule(delay, () => reply.TrySetResult(null));
        Send(destination, request);
        return reply.Task;
    }

    public async Task<JsonNode?> ReadAsync(string store, string key) =>
        (await CallAsync(store, new() { ["type"] = "read", ["key"] = key }))!["value"]?.DeepClone();

    /// <summary>Changes a value with a compare-and-set loop and returns the new value.</summary>
    public async Task<JsonNode> UpdateAsync(string store, string key, Func<JsonNode?, JsonNode> change)
    {
        while (true)
        {
            var from = await ReadAsync(store, key);
            var to = change(from?.DeepClone());
            var cas = new JsonObject { ["type"] = "cas", ["key"] = key, ["from"] = from, ["to"] = to, ["create_if_not_exists"] = true };
            if ((await CallAsync(store, cas))!["code"] is null)
                return to;
        }
    }

    public JsonNode Number(long value) => Defect is "numbers-as-text" ? JsonValue.Create($"{value}") : JsonValue.Create(value);

    private async Task ReceiveAsync(Message message)
    {
        if (_whilePaused is not null)
        {
            _whilePaused.Add(message);
            return;
        }

        var body = JsonNode.Parse(message.Body.ToJsonString())!.AsObject();
        if (message.InReplyTo is { } call)
        {
            _calls.GetValueOrDefault(call)?.TrySetResult(body);
        }
        else if (await HandleAsync(message.Type, body) is { } reply)
        {
            reply["type"] ??= $"{message.Type}_ok";
            reply["in_reply_to"] = message.Number;
            Send(message.Source, reply);
        }
    }

    private async Task<JsonObject?> HandleAsync(string type, JsonObject request)
    {
        if (type is "init")
        {
            await Task.Delay(TimeSpan.FromMilliseconds(10 * launch), time, CancellationToken.None);
            Name = (string)request["node_id"]!;
            Peers = [.. request["node_ids"]!.AsArray().Select(node => (string)node!).Except([Name], StringComparer.Ordinal)];
            _handler = SamplePrograms.Of(workload, this);
        }

        var handler = _handler ?? throw new InvalidOperationException($"{type} arrived before init was processed.");
        if ((type, Defect) is ("init", "greets-on-init") or ("topology", "greets-on-topology"))
            await Task.WhenAll(Peers.Select(peer => CallAsync(peer, new() { ["type"] = "hello" })));
        return type is "init" or "topology" or "hello" ? []
            : Defect is "stalls" && Seconds > 30 ? null
            : await handler(type, request);
    }

    private void Send(string destination, JsonObject body)
    {
        if (!Ended.IsCompleted)
            output(new Message(Name, destination, body).ToLine());
    }
}

/// <summary>Handles a request. Returns the reply's fields, an error, or null for no reply.</summary>
internal delegate Task<JsonObject?> Handler(string type, JsonObject request);
