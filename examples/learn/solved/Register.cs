using System.Diagnostics;
using System.Text.Json.Nodes;
using static Learn.Node;

namespace Learn;

/// <summary>
/// Exercise 6: a key-value store that behaves as if there were one copy. Every change is decided by a majority, and any two majorities have a
/// node in common (CASPaxos, D. Rystsov 2018).
/// </summary>
public static class Register
{
    private const int Attempts = 20;

    public static void Do(Node node)
    {
        var copies = new Dictionary<string, Copy>();
        long round = 0;

        node.On("read", async message => Say("read_ok", ("value", Existing(await ChangeAsync(message, value => value)))));
        node.On("write", async message =>
        {
            await ChangeAsync(message, _ => message["value"]);
            return Say("write_ok");
        });
        node.On("cas", async message =>
        {
            var before = await ChangeAsync(message, value => JsonNode.DeepEquals(value, message["from"]) ? message["to"] : value);
            return JsonNode.DeepEquals(Existing(before), message["from"]) ? Say("cas_ok") : throw new Refused(Refused.OtherValue, "it has another value");
        });

        // First question: promise to listen to nobody who asked before me, and tell what you have.
        node.On("prepare", message =>
        {
            var (copy, ballot) = (CopyOf(message), (long)message["ballot"]!);
            if (ballot <= copy.Promised || copy.IsAwaited)
                throw new Refused(Refused.NotNow, "somebody else is at it");
            copy.Promise(ballot);
            return Say("prepare_ok", ("ballot", copy.Accepted), ("value", copy.Value));
        });

        // Second question: take this value, unless you have promised to listen to somebody later.
        node.On("accept", message =>
        {
            var (copy, ballot) = (CopyOf(message), (long)message["ballot"]!);
            if (ballot < copy.Promised)
                throw new Refused(Refused.NotNow, "somebody else came later");
            copy.Accept(ballot, message["value"]);
            return Say("accept_ok");
        });

        Copy CopyOf(JsonObject message)
        {
            var key = message["key"]!.ToJsonString();
            return copies.TryGetValue(key, out var copy) ? copy : copies[key] = new Copy();
        }

        // Returns the value before the change. A read changes nothing and is decided all the same: what only a few nodes have may be lost yet.
        async Task<JsonNode?> ChangeAsync(JsonObject message, Func<JsonNode?, JsonNode?> change)
        {
            var copy = CopyOf(message);
            for (var attempt = 0; attempt < Attempts; attempt++)
            {
                // No two nodes use the same number. Rounds follow the time, or a node that changes much would be ahead of the others for ever; a clock
                // that is wrong costs its node a few more attempts and nothing else.
                round = Math.Max(round + 1, DateTimeOffset.UtcNow.ToUnixTimeMilliseconds());
                var ballot = (round * node.Everybody.Count) + node.Everybody.Index().First(each => each.Item == node.Name).Index;

                // Where this node knows that somebody is at it, asking would only split the promises, until nobody gets a majority of them.
                if (copy.IsAwaited || await AskMajorityAsync(Say("prepare", ("key", message["key"]), ("ballot", ballot))) is not { } promises)
                {
                    await Task.Delay(Random.Shared.Next(5, 40));
                    continue;
                }

                var newest = promises.MaxBy(promise => (long)promise["ballot"]!)!;
                round = Math.Max(round, (long)newest["ballot"]! / node.Everybody.Count);
                var before = newest["value"];
                return await AskMajorityAsync(Say("accept", ("key", message["key"]), ("ballot", ballot), ("value", change(before)))) is null
                    ? throw new Refused(Refused.NobodyKnows, "some nodes may have taken it")
                    : before;
            }

            throw new Refused(Refused.NotNow, "no majority answers");
        }

        // The answers of a majority as soon as they are there; null where too many refuse or are silent.
        async Task<List<JsonObject>?> AskMajorityAsync(JsonObject question)
        {
            var majority = (node.Everybody.Count / 2) + 1;
            var asked = node.Everybody.Select(name => node.AskAsync(name, (JsonObject)question.DeepClone(), seconds: 0.2)).ToList();
            var answers = new List<JsonObject>();
            while (answers.Count < majority && answers.Count + asked.Count >= majority)
            {
                var next = await Task.WhenAny(asked);
                asked.Remove(next);
                if (next.IsCompletedSuccessfully)
                    answers.Add(await next);
            }

            return answers.Count < majority ? null : answers;
        }
    }

    private static JsonNode Existing(JsonNode? value) => value ?? throw new Refused(Refused.NoSuchKey, "it has no value");

    /// <summary>What one node has of one key. It is in memory only: a node that is killed forgets its promises, and --nemesis kill shows what comes of that.</summary>
    private sealed class Copy
    {
        private static readonly TimeSpan Patience = TimeSpan.FromMilliseconds(100);
        private long _since;

        public long Promised { get; private set; }

        public long Accepted { get; private set; }

        public JsonNode? Value { get; private set; }

        /// <summary>Who got a promise has a moment to use it. Else two who ask at once would stop each other again and again.</summary>
        public bool IsAwaited => Promised > Accepted && Stopwatch.GetElapsedTime(_since) < Patience;

        public void Promise(long ballot) => (Promised, _since) = (ballot, Stopwatch.GetTimestamp());

        public void Accept(long ballot, JsonNode? value) => (Promised, Accepted, Value) = (ballot, ballot, value);
    }
}
