using System.Text.Json;
using System.Text.Json.Nodes;
using ActorDist.Course.Exercises;
using ActorDist.Harness.Verdicts;

namespace ActorDist.ExerciseHost;

/// <summary>One key of the example's store. Clients use it one at a time, and each reply is checked at once.</summary>
internal sealed class CheckedKey(ExerciseCluster cluster, string key)
{
    private readonly KeyModel _model = new();
    private readonly Dictionary<char, Reading> _lastReads = [];

    /// <summary>Writes with the clock of the client's last read.</summary>
    public async Task WriteAsync(char client, int node, string value)
    {
        var read = _lastReads.GetValueOrDefault(client, new Reading([], Clock: null));
        var reply = await cluster.SendAsync(HttpMethod.Put, node, $"values/{key}?value={value}", read.Clock);
        var result = reply is null ? "no answer" : "acknowledged";
        cluster.Note($"client {client}", $"writes {value} through n{node}, having read {KeyModel.Show(read.Values)}: {result}");
        _model.Write(value, read.Values, isAcknowledged: reply is not null);
        if (reply is null)
            RequireMinority(node, "write");
    }

    public async Task ReadAsync(char client, int node)
    {
        var reply = await cluster.SendAsync(HttpMethod.Get, node, $"values/{key}");
        if (reply is null)
        {
            cluster.Note($"client {client}", $"reads through n{node}: no answer");
            RequireMinority(node, "read");
            return;
        }

        var read = Parse(reply);
        cluster.Note($"client {client}", $"reads through n{node}: {KeyModel.Show(read.Values)}");
        if (_model.Check(read.Values) is { } violation)
            throw new ExerciseEndedException(Verdict.Violated, violation);
        _lastReads[client] = read;
    }

    private static Reading Parse(JsonNode reply)
    {
        var hasValues = reply is JsonObject && reply["values"] is JsonArray values
            && values.All(value => value?.GetValueKind() == JsonValueKind.String);
        if (!hasValues)
            throw new ExerciseEndedException(Verdict.Unknown, $"A read must return a list \"values\", not {reply.ToJsonString()}.");
        return new Reading([.. reply["values"]!.AsArray().GetValues<string>()], reply["clock"]);
    }

    private void RequireMinority(int node, string operation)
    {
        if (cluster.ReachesMajority(node))
            throw new ExerciseEndedException(Verdict.Violated, $"The {operation} got no answer, although n{node} could reach a majority.");
    }

    private sealed record Reading(string[] Values, JsonNode? Clock);
}
