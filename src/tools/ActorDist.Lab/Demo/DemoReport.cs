using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using ActorDist.Harness.Verdicts;

namespace ActorDist.Lab.Demo;

/// <summary>The demo's final report. Times are in seconds. Values that were not observed are null.</summary>
/// <param name="Nodes">Nodes started.</param>
/// <param name="Requests">Requests sent.</param>
/// <param name="Acknowledged">Requests that some node acknowledged.</param>
/// <param name="Executed">Distinct requests in the surviving state.</param>
/// <param name="Duplicates">The fewest repeats that explain the sizes of the groups.</param>
/// <param name="Lost">Acknowledged requests that no survivor holds.</param>
/// <param name="ShardsMoved">Shards that live on another node than before the kill.</param>
/// <param name="UnreachableSeconds">From the kill until the first survivor suspected the node.</param>
/// <param name="DownedSeconds">From the kill until the first survivor saw it downed.</param>
/// <param name="TakeoverSeconds">From the kill until every shard answered again.</param>
/// <param name="Verdict">Held, violated or unknown.</param>
/// <param name="Reason">Why the run did not pass.</param>
/// <param name="StartSeconds">From the first start until every node was ready.</param>
/// <param name="EvidenceSeconds">From the kill until a survivor reported the evidence for downing the node, if any did.</param>
/// <param name="Groups">Scaling groups.</param>
/// <param name="Scalings">Requests to groups that some node acknowledged.</param>
/// <param name="ServersCreated">Server creations in the cloud's ledger.</param>
/// <param name="ServersDeleted">Server deletions in the cloud's ledger.</param>
internal sealed record DemoReport(
    int Nodes,
    int Requests,
    int? Acknowledged,
    int? Executed,
    int? Duplicates,
    int? Lost,
    int? ShardsMoved,
    double? UnreachableSeconds,
    double? DownedSeconds,
    double? TakeoverSeconds,
    Verdict Verdict,
    string? Reason,
    double? StartSeconds,
    double? EvidenceSeconds,
    int Groups,
    int? Scalings,
    int? ServersCreated,
    int? ServersDeleted)
{
    private static readonly JsonSerializerOptions Format = new(JsonSerializerDefaults.Web)
    {
        // Keep quotes and plus signs in the reason readable.
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        Converters = { new JsonStringEnumConverter<Verdict>(JsonNamingPolicy.CamelCase) },
    };

    /// <summary>The total number of servers that acknowledged requests asked for, including the requests that timed the kill.</summary>
    public int? ServersRequested { get; init; }

    /// <summary>The total size of the audited groups.</summary>
    public int? ServersInGroups { get; init; }

    /// <summary>The number of servers that the cloud's ledger shows for the audited groups.</summary>
    public int? ServersInCloud { get; init; }

    /// <inheritdoc cref="DemoEvidence.Interrupted"/>
    public int? Interrupted { get; init; }

    /// <summary>The path of the HTML file that replays the run.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Recording { get; init; }

    /// <summary>Creates the report of an aborted run.</summary>
    public static DemoReport Aborted(DemoOptions options, string reason) =>
        new(options.Nodes, options.Requests, null, null, null, null, null, null, null, null, Verdict.Unknown, reason, null, null, options.Groups, null, null, null);

    /// <summary>Serializes the report as one line of JSON, omitting a null reason.</summary>
    public string ToJson()
    {
        var json = JsonSerializer.SerializeToNode(this, Format)!.AsObject();
        if (Reason is null)
        {
            json.Remove("reason");
        }

        return json.ToJsonString();
    }

    /// <summary>Converts to seconds, rounded to the millisecond.</summary>
    public static double? Seconds(TimeSpan? time) => time is { } t ? Math.Round(t.TotalSeconds, 3) : null;
}
