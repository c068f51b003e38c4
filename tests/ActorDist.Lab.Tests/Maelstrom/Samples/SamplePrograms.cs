using System.Globalization;
using System.Text.Json.Nodes;
using ActorDist.Course.Maelstrom.Protocol;
using ActorDist.NodeVerification.Simulation;

namespace ActorDist.Lab.Tests.Maelstrom.Samples;

/// <summary>A correct solution for each workload. Each test of <see cref="SampleNode.Defect"/> switches on one bug.</summary>
internal static class SamplePrograms
{
    public static Handler Of(string workload, SampleNode node) => workload switch
    {
        "echo" => Echo(node),
        "unique-ids" => UniqueIds(node),
        "broadcast" => Set(node, "message", "messages"),
        "g-set" => Set(node, "element", "value"),
        "g-counter" or "pn-counter" => Counter(node),
        "lin-kv" => Register(node),
        "txn-list-append" or "txn-rw-register" => Transactions(node),
        "kafka" => Log(node),
        _ => throw new ArgumentOutOfRangeException(nameof(workload), workload, "The workload has no sample program."),
    };

    private static JsonObject Reply(string field, JsonNode? value) => new() { [field] = value?.DeepClone() };

    private static Handler Echo(SampleNode node)
    {
        var count = 0;
        JsonNode? first = null;
        return (_, request) => Task.FromResult(node.Defect switch
        {
            "repeats-first-reply" => Reply("echo", first ??= request["echo"]),
            "changes-case" => Reply("echo", request["echo"]!.ToString().ToUpperInvariant()),
            "answers-one-in-ten" when count++ % 10 != 0 => null,
            "rejects-one" when ++count == 7 => Message.Error(11, "busy"),
            "nests-reply" => Reply("echo", new JsonObject { ["type"] = "echo_ok", ["echo"] = request["echo"]!.DeepClone() }),
            _ => Reply("echo", request["echo"]),
        });
    }

    private static Handler UniqueIds(SampleNode node)
    {
        var count = 0;
        return (_, _) => Task.FromResult<JsonObject?>(Reply("id", node.Defect switch
        {
            "constant" => node.Name,
            "wraps-around" => $"{node.Launch}-{count++ % 32}",
            "shares-prefix" => $"{(node.Launch + 1) % (node.Peers.Length + 1)}-{count++}",
            "coarse-clock" => $"{node.Launch}-{node.Seconds}",
            _ => $"{node.Launch}-{count++}",
        }));
    }

    private static Handler Set(SampleNode node, string requestField, string replyField)
    {
        var elements = new SortedSet<long>();
        return (type, request) => Task.FromResult<JsonObject?>(type is "read" ? Read() : Add(type, (long)request[requestField]!));

        JsonObject Read()
        {
            var shown = node.Defect switch
            {
                "forgets-oldest" => elements.TakeLast(100),
                "invents-element" => elements.Append(-1),
                _ => elements,
            };
            return new() { [replyField] = new JsonArray([.. shown.Select(node.Number)]) };
        }

        JsonObject Add(string type, long element)
        {
            if (type is not "gossip" || node.Defect is not "ignores-gossip")
                elements.Add(element);
            if (type is not "gossip" && node.Defect is not "never-gossips")
                node.Start(Task.WhenAll(node.Peers.Select(peer => GossipAsync(peer, element))));
            return [];
        }

        async Task GossipAsync(string peer, long element)
        {
            for (JsonObject? reply = null; reply is null;)
                reply = await node.CallAsync(peer, new() { ["type"] = "gossip", [requestField] = element }, TimeSpan.FromSeconds(2));
        }
    }

    private static Handler Counter(SampleNode node)
    {
        var random = new SeededRandom(node.Launch);
        var (isFirstAdd, barrier) = (true, 0);
        long? cached = null;
        return async (type, request) =>
        {
            if (type is "add")
            {
                var delta = (long)request["delta"]!;
                var times = (node.Defect, isFirstAdd) switch { ("loses-one-add", true) => 0, ("repeats-one-add", true) => 2, _ => 1 };
                isFirstAdd &= delta == 0;
                await node.UpdateAsync("seq-kv", "sum", sum => ((long?)sum ?? 0) + (times * delta));
                return [];
            }

            // seq-kv may serve an old state until this node writes something new.
            if (node.Defect is not "plain-seq-kv-read")
                await node.CallAsync("seq-kv", new() { ["type"] = "write", ["key"] = $"barrier-{node.Launch}", ["value"] = barrier++ });
            var value = (long?)await node.ReadAsync("seq-kv", "sum") ?? 0;
            return Reply("value", node.Number(node.Defect switch
            {
                "adds-noise" => value + random.Below(10),
                "caches-reads" => cached ??= value,
                _ => value,
            }));
        };
    }

    private static Handler Register(SampleNode node)
    {
        JsonNode? cached = null;
        var swaps = 0;
        return async (type, request) =>
        {
            switch (type, node.Defect)
            {
                case ("read", "reads-99"):
                    return Reply("value", 99);
                case ("read", "caches-reads") when cached is not null:
                    return Reply("value", cached);
                case ("write", "loses-writes"):
                    return [];
                case ("cas", { } defect) when defect.StartsWith("cas-error-", StringComparison.Ordinal) && ++swaps % 2 == 0:
                    return Message.Error(int.Parse(defect["cas-error-".Length..], CultureInfo.InvariantCulture), "rejected");
                case ("cas", "cas-does-not-compare"):
                    (request["type"], request["value"]) = ("write", request["to"]!.DeepClone());
                    break;
            }

            var reply = (await node.CallAsync("lin-kv", request))!;
            return reply["code"] is not null ? reply : type is "read" ? Reply("value", cached = node.Number((long)reply["value"]!)) : [];
        };
    }

    /// <summary>The whole database is one value in lin-kv. It is stored as text, which is much cheaper to copy.</summary>
    private static Handler Transactions(SampleNode node)
    {
        JsonNode? lastSeen = null;
        var count = 0;
        return async (_, request) =>
        {
            var steps = request["txn"]!.AsArray();
            if (node.Defect is "stale-reads" && steps.All(step => (string)step![0]! is "r"))
                Execute(lastSeen);
            else if (node.Defect is "loses-writes")
                Execute(await node.ReadAsync("lin-kv", "db"));
            else
                lastSeen = await node.UpdateAsync("lin-kv", "db", Execute);
            return node.Defect is "aborts-after-commit" && count++ % 2 == 0 ? Message.Error(30, "conflict") : Reply("txn", steps);

            JsonNode Execute(JsonNode? stored)
            {
                var data = JsonNode.Parse((string?)stored ?? "{}")!;
                var visible = node.Defect is "misses-own-writes" ? data.DeepClone() : data;
                foreach (var step in steps)
                {
                    var (function, key) = ((string)step![0]!, step[1]!.ToString());
                    if (function is "r")
                        step[2] = visible[key]?.DeepClone();
                    else if (function is "w")
                        data[key] = node.Number((long)step[2]!);
                    else
                        (data[key] ??= new JsonArray()).AsArray().Add(node.Number((long)step[2]!));
                }

                return data.ToJsonString();
            }
        };
    }

    private static Handler Log(SampleNode node)
    {
        var committed = new JsonObject();
        return async (type, request) =>
        {
            switch (type)
            {
                case "send":
                    var key = (string)request["key"]!;
                    var log = node.Defect is "loses-writes"
                        ? Append(await node.ReadAsync("lin-kv", key))
                        : await node.UpdateAsync("lin-kv", key, Append);
                    return Reply("offset", node.Number(log.AsArray().Count - 1));
                case "poll":
                    var messages = new JsonObject();
                    foreach (var (name, offset) in request["offsets"]!.AsObject())
                        messages[name] = Page((JsonArray?)await node.ReadAsync("lin-kv", name) ?? [], (int)offset!);
                    return Reply("msgs", messages);
                case "commit_offsets":
                    foreach (var (name, offset) in request["offsets"]!.AsObject())
                        committed[name] = (long)offset!;
                    return [];
                default:
                    foreach (var name in node.Defect is "commits-ahead" ? request["keys"]!.AsArray() : [])
                        committed[(string)name!] = 1000;
                    return Reply("offsets", committed);
            }

            JsonNode Append(JsonNode? before)
            {
                var after = (JsonArray?)before ?? [];
                after.Add(request["msg"]!.DeepClone());
                return after;
            }
        };

        // Short pages, and null instead of an empty list, are both correct.
        JsonArray? Page(JsonArray log, int from)
        {
            var visible = log.Index().Where(entry => entry.Index >= from && node.Defect switch
            {
                "only-offset-0" => entry.Index == 0,
                "hides-first" => entry.Index > 0,
                "hides-last" => entry.Index < log.Count - 1,
                "skips-one" => entry.Index != 2,
                _ => true,
            });
            var page = new JsonArray([.. visible.Take(8).Select(entry => new JsonArray(entry.Index, entry.Item!.DeepClone()))]);
            return page.Count == 0 ? null : page;
        }
    }
}
