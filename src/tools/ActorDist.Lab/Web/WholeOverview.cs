using System.Text.Json.Nodes;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;

namespace ActorDist.Lab.Web;

/// <summary>
/// Combines each node's report about itself into one overview, which stays complete during a partition. It has the format of a node's
/// overview, plus process states and the scene number.
/// </summary>
internal static class WholeOverview
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(1);

    /// <summary>Asks every node that runs.</summary>
    public static async Task<JsonObject> OfAsync(Scene scene, string query, CancellationToken cancellation)
    {
        var nodes = scene.Home.Nodes;
        // A restarted node must not be shown with the shards of its previous process.
        foreach (var ended in nodes.Where(node => node.State == NodeState.Ended))
            scene.Said.TryRemove(ended.Name, out _);
        var said = (await Task.WhenAll(scene.Running.Select(node => HearAsync(scene, node, query, cancellation))))
            .OfType<JsonObject>().ToList();
        var whole = said.Count > 0 ? (JsonObject)said[0].DeepClone() : new JsonObject
        {
            ["selfNode"] = nodes[0].Name,
            ["features"] = new JsonArray(),
            ["shardCounts"] = new JsonObject(),
            ["doors"] = new JsonArray(),
        };
        whole["nodes"] = new JsonArray([.. said.SelectMany(OfItself)]);
        whole["processes"] = new JsonObject(nodes.Select(node => KeyValuePair.Create(node.Name, (JsonNode?)node.State.ToString().ToLowerInvariant())));
        whole["scene"] = scene.Number;
        return whole;
    }

    private static IEnumerable<JsonNode> OfItself(JsonObject overview)
    {
        var self = overview["selfNode"]!.GetValue<string>();
        return overview["nodes"]!.AsArray().Where(node => string.Equals(node!["report"]!["node"]!.GetValue<string>(), self, StringComparison.Ordinal))
            .Select(node => Aged(node!.DeepClone()));

        // The overview may be a cached one.
        JsonNode Aged(JsonNode entry)
        {
            var cachedFor = DateTimeOffset.UtcNow - overview["time"]!.GetValue<DateTimeOffset>();
            entry["ageMs"] = Math.Round(entry["ageMs"]!.GetValue<double>() + cachedFor.TotalMilliseconds);
            return entry;
        }
    }

    /// <summary>Returns a node's overview, or its cached one, so that a busy node does not vanish from the dashboard.</summary>
    private static async Task<JsonObject?> HearAsync(Scene scene, NodeProcess node, string query, CancellationToken cancellation)
    {
        if (await AskAsync(node, query, cancellation) is { } now)
            scene.Said[node.Name] = now;
        return scene.Said.GetValueOrDefault(node.Name);
    }

    private static async Task<JsonObject?> AskAsync(NodeProcess node, string query, CancellationToken cancellation)
    {
        try
        {
            return await NodeHttp.GetAsync<JsonObject>(new Uri(node.Spec.Http, "cluster/overview" + query), Patience, cancellation);
        }
        catch (HttpRequestException)
        {
            // The next poll retries.
            return null;
        }
    }
}
