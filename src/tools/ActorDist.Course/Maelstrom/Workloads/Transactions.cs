using System.Text.Json.Nodes;
using ActorDist.Course.Maelstrom.Protocol;
using ActorDist.NodeVerification.Simulation;

namespace ActorDist.Course.Maelstrom.Workloads;

/// <summary><c>txn-list-append</c> and <c>txn-rw-register</c>: transactions on several keys keep a consistency model.</summary>
/// <param name="random">The random source.</param>
/// <param name="keys">The keys.</param>
/// <param name="write">The name of the write step: append or w.</param>
/// <param name="mostSteps">How many steps a transaction has at most.</param>
/// <param name="models">The consistency models to check.</param>
internal sealed class Transactions(SeededRandom random, KeyPool keys, string write, int mostSteps, IReadOnlyList<string> models) : Workload
{
    /// <inheritdoc/>
    public override string Claim => $"Transactions are {string.Join(" and ", models)}.";

    /// <inheritdoc/>
    public override IReadOnlyList<string> Judges => models;

    /// <inheritdoc/>
    public override IReadOnlyList<string> Functions => ["txn"];

    /// <inheritdoc/>
    public override Call Next(int client, int process) => Transact(Enumerable.Range(0, random.Between(1, mostSteps)).Select(_ => Step()));

    /// <summary>Reads the most frequently written keys.</summary>
    public override IEnumerable<Call> FinalCalls(int client, int retries) =>
        [Transact(keys.Present.TakeLast(mostSteps).Select(key => new JsonArray("r", key, null)))];

    private Call Transact(IEnumerable<JsonArray> operations)
    {
        var steps = new JsonArray([.. operations]);
        return Call.Ask("txn", steps, new JsonObject { ["type"] = "txn", ["txn"] = steps.DeepClone() }, "txn", done => Check(steps, done));
    }

    private JsonArray Step()
    {
        if (random.Below(2) == 0)
            return new JsonArray("r", keys.Draw(), null);
        var (key, value) = keys.DrawWrite();
        return new JsonArray(write, key, value);
    }

    /// <summary>Checks that the reply repeats the request, with the values of the reads filled in.</summary>
    private void Check(JsonArray asked, JsonNode? done)
    {
        if (done is not JsonArray steps || steps.Count != asked.Count)
            throw ReplyValues.Expected($"a list of {asked.Count} steps", done);
        foreach (var (request, reply) in asked.Zip(steps))
        {
            if (reply is not (JsonArray and [var function, var key, var value])
                || !JsonNode.DeepEquals(function, request![0])
                || ReplyValues.Integer(key) != (long)request[1]!
                || (request[2] is { } written && ReplyValues.Integer(value) != (long)written))
            {
                throw ReplyValues.Expected($"the step {request!.ToJsonString()}", reply);
            }

            if (request[2] is null && write is "append")
                ReplyValues.Integers(value);
            else if (value is not null)
                ReplyValues.Integer(value);
        }
    }
}
