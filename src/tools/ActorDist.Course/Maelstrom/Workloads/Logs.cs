using System.Text.Json.Nodes;
using ActorDist.Course.Maelstrom.Protocol;
using ActorDist.NodeVerification.Simulation;
using ActorDist.Verification.Workloads.Logs;

namespace ActorDist.Course.Maelstrom.Workloads;

/// <summary>
/// <c>kafka</c>: clients append to logs, poll them and commit offsets. At the end every client reads every log from the start.
/// Logs are assigned as in Jepsen's generator, so that the messages per operation compare with Maelstrom's.
/// </summary>
internal sealed class Logs(SeededRandom random, KeyPool keys, WorkloadOptions options) : Workload
{
    private const int AssignOneIn = 64;
    private const int AssignUnpolledOneIn = 3;

    private readonly Dictionary<int, Dictionary<string, long>> _offsetsOf = [];
    private readonly Dictionary<string, Log> _logs = new(StringComparer.Ordinal);

    /// <inheritdoc/>
    public override string Claim => "A consumer on any node gets every acknowledged message once, in order.";

    /// <inheritdoc/>
    public override IReadOnlyList<string> Judges => ["log"];

    /// <inheritdoc/>
    public override IReadOnlyList<string> Functions => ["send", "poll", "assign"];

    /// <inheritdoc/>
    public override bool IsEventuallyConsistent => true;

    /// <inheritdoc/>
    public override Call Next(int client, int process)
    {
        if (!_offsetsOf.TryGetValue(process, out var offsets) || random.Below(AssignOneIn) == 0)
            return Assign(process);
        return random.Below(2) == 0 ? Send() : Poll(offsets, received: null);
    }

    /// <inheritdoc/>
    public override IEnumerable<Call> FinalCalls(int client, int retries)
    {
        var offsets = _logs.Keys.ToDictionary(key => key, _ => 0L, StringComparer.Ordinal);
        var missing = _logs.Values.SelectMany(log => log.Acknowledged).ToHashSet();
        var unread = _logs.SelectMany(log => log.Value.Sent.Select(value => (log.Key, value))).ToHashSet();
        yield return ListCommitted([.. offsets.Keys], listed: null);

        // A poll may return any number of messages, even none, so give up only after several polls in a row without progress.
        for (var idle = 0; idle <= retries && missing.Any(entry => entry.Offset >= offsets[entry.Key]);)
        {
            var before = unread.Count;
            yield return Poll(offsets, Received) with { IsRetry = idle > 0 };
            idle = unread.Count < before ? 0 : idle + 1;
        }

        if (missing.Count > 0)
        {
            FinalViolation ??= $"The final polls of {options.NodeOf(client)}, from offset 0, never returned {missing.Count} acknowledged "
                + $"messages, such as {missing.First()}.";
        }

        void Received(LogEntry entry)
        {
            missing.Remove(entry);
            unread.Remove((entry.Key, entry.Value));
        }
    }

    private Call Send()
    {
        var (key, value) = keys.DrawWrite();
        var name = $"{key}";
        LogOf(name).Sent.Add(value);
        return new Call(
            "send", new JsonArray(new JsonArray("send", name, value)), new JsonObject { ["type"] = "send", ["key"] = name, ["msg"] = value },
            answer =>
            {
                var offset = ReplyValues.Integer(answer["offset"]);
                LogOf(name).Acknowledged.Add(new LogEntry(name, offset, value));
                return Answer.Of(new JsonArray(new JsonArray("send", name, new JsonArray(offset, value))));
            });
    }

    private Call Poll(Dictionary<string, long> offsets, Action<LogEntry>? received) => new(
        "poll", new JsonArray(new JsonArray("poll")), new JsonObject { ["type"] = "poll", ["offsets"] = Map(offsets) },
        answer =>
        {
            var messages = ReplyValues.Map(answer["msgs"]);
            LogEntry[] entries = [.. messages.SelectMany(log => ReplyValues.List(log.Value).Select(pair => Entry(log.Key, pair)))];
            var result = new JsonArray(new JsonArray("poll", messages.DeepClone()));
            return entries.Length == 0 ? Answer.Of(result) : new Answer(null, Commit(offsets, entries, result, received));
        });

    /// <summary>The client advances only after the commit succeeds. Otherwise it polls the same messages again.</summary>
    private Call Commit(Dictionary<string, long> offsets, LogEntry[] entries, JsonArray result, Action<LogEntry>? received)
    {
        var highest = entries.GroupBy(entry => entry.Key, StringComparer.Ordinal)
            .ToDictionary(log => log.Key, log => log.Max(entry => entry.Offset), StringComparer.Ordinal);
        foreach (var (key, offset) in highest)
            LogOf(key).Committed = Math.Max(LogOf(key).Committed, offset);
        return new Call("poll", result, new JsonObject { ["type"] = "commit_offsets", ["offsets"] = Map(highest) }, _ =>
        {
            foreach (var entry in entries)
            {
                offsets[entry.Key] = Math.Max(offsets.GetValueOrDefault(entry.Key), entry.Offset + 1);
                received?.Invoke(entry);
            }

            return Answer.Of(result);
        });
    }

    /// <summary>Switches to one log, and sometimes also to every log that has unpolled messages.</summary>
    private Call Assign(int process)
    {
        string[] names = [$"{keys.Draw()}"];
        if (random.Below(AssignUnpolledOneIn) == 0)
            names = [.. names.Union(_logs.Where(log => log.Value.Uncommitted.Any()).Select(log => log.Key), StringComparer.Ordinal)];
        return ListCommitted(names, committed =>
        {
            var own = _offsetsOf.GetValueOrDefault(process) ?? committed;
            _offsetsOf[process] = names.ToDictionary(
                key => key, key => Math.Max(0, own.GetValueOrDefault(key, committed.GetValueOrDefault(key))), StringComparer.Ordinal);
        });
    }

    private Call ListCommitted(string[] names, Action<Dictionary<string, long>>? listed)
    {
        var list = new JsonArray([.. names.Select(name => JsonValue.Create(name))]);
        var request = new JsonObject { ["type"] = "list_committed_offsets", ["keys"] = list.DeepClone() };
        return new Call("assign", list, request, Read) { OnlyReads = true };

        Answer Read(JsonObject answer)
        {
            var committed = ReplyValues.Map(answer["offsets"])
                .ToDictionary(log => log.Key, log => ReplyValues.Integer(log.Value), StringComparer.Ordinal);
            if (committed.SelectMany(log => LogOf(log.Key).Uncommitted.Where(entry => entry.Offset < log.Value)).ToArray() is [var skipped, ..])
                throw new FormatException($"a consumer that resumes there skips {skipped}, which no client has committed");
            listed?.Invoke(committed);
            return Answer.Of(list.DeepClone());
        }
    }

    private Log LogOf(string key) => _logs.TryGetValue(key, out var log) ? log : _logs[key] = new Log();

    private static LogEntry Entry(string key, JsonNode? pair) => pair is JsonArray and [var offset, var value]
        ? new LogEntry(key, ReplyValues.Integer(offset), ReplyValues.Integer(value))
        : throw ReplyValues.Expected("[offset, message]", pair);

    private static JsonObject Map(Dictionary<string, long> offsets) =>
        new(offsets.Select(log => KeyValuePair.Create(log.Key, (JsonNode?)JsonValue.Create(log.Value))));

    private sealed class Log
    {
        public List<long> Sent { get; } = [];

        public List<LogEntry> Acknowledged { get; } = [];

        /// <summary>The highest offset that any client has tried to commit.</summary>
        public long Committed { get; set; } = -1;

        public IEnumerable<LogEntry> Uncommitted => Acknowledged.Where(entry => entry.Offset > Committed);
    }
}
