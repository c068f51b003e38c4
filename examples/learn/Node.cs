using System.Collections.Concurrent;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Learn;

/// <summary>
/// A node that exchanges JSON messages, one per line, over standard input and output. Handlers run one at a time, so they need no
/// locks. Other handlers can run while one awaits.
/// </summary>
public sealed class Node
{
    private readonly Dictionary<string, Func<string, JsonObject, Task<JsonObject>>> _handlers = [];
    private readonly Dictionary<long, TaskCompletionSource<JsonObject>> _questions = [];
    private readonly BlockingCollection<(SendOrPostCallback Do, object? With)> _turns = [];
    private long _lastQuestion;

    /// <summary>This node's name, assigned by the init message.</summary>
    public string Name { get; private set; } = "";

    /// <summary>The names of all nodes, including this one.</summary>
    public IReadOnlyList<string> Everybody { get; private set; } = [];

    /// <summary>The names of the others.</summary>
    public IEnumerable<string> Others => Everybody.Where(name => name != Name);

    /// <summary>Called once the node knows its name.</summary>
    public event Action? Started;

    /// <summary>Builds a message body from a type and JSON-serializable fields.</summary>
    public static JsonObject Say(string type, params (string Name, object? Value)[] fields)
    {
        var message = new JsonObject { ["type"] = type };
        foreach (var (name, value) in fields)
            message[name] = JsonSerializer.SerializeToNode(value);
        return message;
    }

    /// <summary>Registers the handler for a message type.</summary>
    public void On(string type, Func<JsonObject, JsonObject> answer) => On(type, (_, message) => Task.FromResult(answer(message)));

    /// <summary>Registers an asynchronous handler.</summary>
    public void On(string type, Func<JsonObject, Task<JsonObject>> answer) => On(type, (_, message) => answer(message));

    /// <summary>Registers a handler that also receives the sender's name.</summary>
    public void On(string type, Func<string, JsonObject, Task<JsonObject>> answer) => _handlers[type] = answer;

    /// <summary>Sends a request to a node or service and waits for the reply.</summary>
    /// <exception cref="Refused">The reply was an error or timed out. After a timeout, the outcome is unknown.</exception>
    public async Task<JsonObject> AskAsync(string whom, JsonObject question, double seconds = 1)
    {
        var number = ++_lastQuestion;
        var answer = _questions[number] = new TaskCompletionSource<JsonObject>();
        question["msg_id"] = number;
        Send(whom, question);
        try
        {
            var message = await answer.Task.WaitAsync(TimeSpan.FromSeconds(seconds));
            return (string?)message["type"] == "error" ? throw new Refused((int)message["code"]!, (string?)message["text"]) : message;
        }
        catch (TimeoutException)
        {
            throw new Refused(Refused.NobodyKnows, $"no answer from {whom}");
        }
        finally
        {
            _questions.Remove(number);
        }
    }

    /// <summary>Handles messages until standard input closes.</summary>
    public void Run()
    {
        SynchronizationContext.SetSynchronizationContext(new OneByOne(_turns));
        new Thread(() =>
        {
            while (Console.ReadLine() is { } line)
                _turns.Add((_ => _ = HearAsync(line), null));
            Environment.Exit(0);
        }).Start();
        foreach (var turn in _turns.GetConsumingEnumerable())
            turn.Do(turn.With);
    }

    private void Send(string whom, JsonObject message) =>
        Console.WriteLine(new JsonObject { ["src"] = Name, ["dest"] = whom, ["body"] = message }.ToJsonString());

    private async Task HearAsync(string line)
    {
        var envelope = JsonNode.Parse(line)!;
        var (from, message) = ((string)envelope["src"]!, (JsonObject)envelope["body"]!);
        if (message["in_reply_to"] is { } question)
        {
            // Replies that arrive after their timeout are dropped.
            if (_questions.TryGetValue((long)question, out var waiting))
                waiting.TrySetResult(message);
            return;
        }

        var answer = await AnswerAsync(from, message);
        answer["in_reply_to"] = (long)message["msg_id"]!;
        Send(from, answer);
    }

    private async Task<JsonObject> AnswerAsync(string from, JsonObject message)
    {
        var type = (string)message["type"]!;
        try
        {
            if (type == "init")
            {
                Name = (string)message["node_id"]!;
                Everybody = [.. message["node_ids"]!.AsArray().Select(name => (string)name!)];
                Started?.Invoke();
                return Say("init_ok");
            }

            return _handlers.TryGetValue(type, out var handler)
                ? await handler(from, message)
                : Say("error", ("code", Refused.NotSupported), ("text", $"unsupported message type {type}"));
        }
        catch (Refused refused)
        {
            return Say("error", ("code", refused.Code), ("text", refused.Message));
        }
        catch (Exception mistake)
        {
            Console.Error.WriteLine(mistake);
            return Say("error", ("code", Refused.Crashed), ("text", mistake.Message));
        }
    }

    /// <summary>Queues continuations with the messages, so that they also run one at a time.</summary>
    private sealed class OneByOne(BlockingCollection<(SendOrPostCallback, object?)> turns) : SynchronizationContext
    {
        public override void Post(SendOrPostCallback d, object? state) => turns.Add((d, state));
    }
}

/// <summary>An error reply. Its code says whether the request may have taken effect.</summary>
public sealed class Refused(int code, string? text) : Exception(text)
{
    /// <summary>Unknown outcome: the request may have taken effect, or may do so later.</summary>
    public const int NobodyKnows = 0;

    /// <summary>Definite failure: the operation is not supported.</summary>
    public const int NotSupported = 10;

    /// <summary>Definite failure: the node is temporarily unavailable.</summary>
    public const int NotNow = 11;

    /// <summary>Unknown outcome: the handler failed part way.</summary>
    public const int Crashed = 13;

    /// <summary>Definite failure: the key does not exist.</summary>
    public const int NoSuchKey = 20;

    /// <summary>Definite failure: the key does not have the expected value.</summary>
    public const int OtherValue = 22;

    /// <summary>Definite failure: the transaction conflicted with another.</summary>
    public const int Conflict = 30;

    /// <summary>The Maelstrom error code.</summary>
    public int Code => code;
}
