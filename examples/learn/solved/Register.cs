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
            return JsonNode.DeepEquals(Existing(before), message["from"])
                ? Say("cas_ok")
                : throw new Refused(Refused.OtherValue, "the key has a different value");
        });

        // Phase 1, prepare: promise to reject lower ballots, and return the last accepted value.
        node.On("prepare", message =>
        {
            var (copy, ballot) = (CopyOf(message), (long)message["ballot"]!);
            if (ballot <= copy.Promised || copy.IsAwaited)
                throw new Refused(Refused.NotNow, "another proposal is in progress");
            copy.Promise(ballot);
            return Say("prepare_ok", ("ballot", copy.Accepted), ("value", copy.Value));
        });

        // Phase 2, accept: store the value unless a higher ballot has been promised.
        node.On("accept", message =>
        {
            var (copy, ballot) = (CopyOf(message), (long)message["ballot"]!);
            if (ballot < copy.Promised)
                throw new Refused(Refused.NotNow, "a higher ballot was promised");
            copy.Accept(ballot, message["value"]);
            return Say("accept_ok");
        });

        Copy CopyOf(JsonObject message)
        {
            var key = message["key"]!.ToJsonString();
            return copies.TryGetValue(key, out var copy) ? copy : copies[key] = new Copy();
        }

        // Returns the value before the change. Reads run both phases too, because a value that only a minority has can still be lost.
        async Task<JsonNode?> ChangeAsync(JsonObject message, Func<JsonNode?, JsonNode?> change)
        {
            var copy = CopyOf(message);
            for (var attempt = 0; attempt < Attempts; attempt++)
            {
                // Ballots are unique per node. They follow the clock, so that a busy node does not stay ahead of the others for ever.
                // Clock skew only costs extra attempts.
                round = Math.Max(round + 1, DateTimeOffset.UtcNow.ToUnixTimeMilliseconds());
                var ballot = (round * node.Everybody.Count) + node.Everybody.Index().First(each => each.Item == node.Name).Index;

                // Wait if another proposal is in progress. Competing with it could leave both without a majority.
                if (copy.IsAwaited || await AskMajorityAsync(Say("prepare", ("key", message["key"]), ("ballot", ballot))) is not { } promises)
                {
                    await Task.Delay(Random.Shared.Next(5, 40));
                    continue;
                }

                var newest = promises.MaxBy(promise => (long)promise["ballot"]!)!;
                round = Math.Max(round, (long)newest["ballot"]! / node.Everybody.Count);
                var before = newest["value"];
                return await AskMajorityAsync(Say("accept", ("key", message["key"]), ("ballot", ballot), ("value", change(before)))) is null
                    ? throw new Refused(Refused.NobodyKnows, "some nodes may have accepted the value")
                    : before;
            }

            throw new Refused(Refused.NotNow, "no majority answered");
        }

        // Returns as soon as a majority has replied, or null if too many nodes reject the request or time out.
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

    private static JsonNode Existing(JsonNode? value) => value ?? throw new Refused(Refused.NoSuchKey, "the key does not exist");

    /// <summary>The acceptor state of one key. It is not durable: use --nemesis kill to see the effect of forgotten promises.</summary>
    private sealed class Copy
    {
        private static readonly TimeSpan Patience = TimeSpan.FromMilliseconds(100);
        private long _since;

        public long Promised { get; private set; }

        public long Accepted { get; private set; }

        public JsonNode? Value { get; private set; }

        /// <summary>Gives a proposer a moment to use its promise, so that two proposers do not keep preempting each other.</summary>
        public bool IsAwaited => Promised > Accepted && Stopwatch.GetElapsedTime(_since) < Patience;

        public void Promise(long ballot) => (Promised, _since) = (ballot, Stopwatch.GetTimestamp());

        public void Accept(long ballot, JsonNode? value) => (Promised, Accepted, Value) = (ballot, ballot, value);
    }
}
