using System.Text.Json.Nodes;
using ActorDist.Course.Maelstrom.Network;
using ActorDist.Course.Maelstrom.Protocol;
using ActorDist.NodeVerification.Simulation;

namespace ActorDist.Course.Maelstrom.Workloads;

/// <summary>
/// <c>lin-kv</c>: every operation on a key seems to happen at one instant. Clients work in groups, each on a key of its own. A group has a reader and a
/// writer on every node. With fewer clients than that, each client does both.
/// </summary>
internal sealed class LinearizableKeys : Workload
{
    private const int Values = 5;

    /// <summary>
    /// Each unknown outcome starts a new process and makes checking harder. A group therefore moves to a new key after this many processes,
    /// or after the operation limit.
    /// </summary>
    private const int MostProcesses = 20;

    private const int MostOperations = 500;

    private readonly SeededRandom _random;
    private readonly int _nodes;
    private readonly bool _hasReaders;
    private readonly Group[] _groups;
    private int _keys;

    public LinearizableKeys(SeededRandom random, int nodes, int clients)
    {
        var groups = Math.Max(1, clients / (2 * nodes));
        (_random, _nodes, _hasReaders) = (random, nodes, clients >= 2 * nodes);
        _groups = [.. Enumerable.Range(0, groups).Select(_ => new Group(_keys++))];
    }

    /// <inheritdoc/>
    public override string Claim => "Every operation on a key appears to happen at one instant between its request and its reply.";

    /// <inheritdoc/>
    public override IReadOnlyList<string> Judges => ["cas-register"];

    /// <inheritdoc/>
    public override IReadOnlyList<string> Functions => ["read", "write", "cas"];

    /// <inheritdoc/>
    public override TimeSpan Patience(Latency latency) => TimeSpan.FromMilliseconds(Math.Max(1000, 10 * latency.MeanMs));

    /// <inheritdoc/>
    public override Call Next(int client, int process)
    {
        var group = _groups[GroupOf(client)];
        group.Processes.Add(process);
        if (group.Processes.Count > MostProcesses || ++group.Operations > MostOperations)
        {
            group = _groups[GroupOf(client)] = new Group(_keys++);
            group.Processes.Add(process);
        }

        var reads = _hasReaders ? client / _nodes % 2 == 0 : _random.Below(2) == 0;
        return reads ? Read(group.Key) : _random.Below(3) == 0 ? Write(group.Key) : Swap(group.Key);
    }

    /// <inheritdoc/>
    public override IEnumerable<Call> FinalCalls(int client, int retries) => [Read(_groups[GroupOf(client)].Key)];

    private int GroupOf(int client) => Math.Min(client / (2 * _nodes), _groups.Length - 1);

    /// <summary>Records "key does not exist" as a read of null, so that the checker notices a lost write.</summary>
    private static Call Read(int key) => Call.Ask("read", null, Request("read", key), "value", Check) with
    {
        Key = $"{key}",
        OnlyReads = true,
        NothingThere = ProtocolError.KeyDoesNotExist,
    };

    private static void Check(JsonNode? value)
    {
        if (value is not null)
            ReplyValues.Integer(value);
    }

    private Call Write(int key)
    {
        long value = _random.Below(Values);
        var request = Request("write", key);
        request["value"] = value;
        return Call.Do("write", value, request) with { Key = $"{key}" };
    }

    private Call Swap(int key)
    {
        var (from, to) = ((long)_random.Below(Values), (long)_random.Below(Values));
        var request = Request("cas", key);
        (request["from"], request["to"]) = (from, to);
        return Call.Do("cas", new JsonArray(from, to), request) with { Key = $"{key}" };
    }

    private static JsonObject Request(string type, int key) => new() { ["type"] = type, ["key"] = key };

    private sealed class Group(int key)
    {
        public int Key => key;

        public HashSet<int> Processes { get; } = [];

        public int Operations { get; set; }
    }
}
