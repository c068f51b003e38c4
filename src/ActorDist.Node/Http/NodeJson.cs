using System.Buffers;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using ActorDist.Cluster.Events;
using ActorDist.Cluster.Faults.Control;
using ActorDist.Cluster.Health;
using ActorDist.Management.Membership;
using ActorDist.Management.Overview;
using ActorDist.Node.Http.Bodies;

namespace ActorDist.Node.Http;

/// <summary>The node's common JSON bodies, and helpers that write them.</summary>
internal static class NodeJson
{
    /// <summary>A human-readable error.</summary>
    public sealed record ErrorBody(string Error);

    /// <summary>The response of /alive, which does not depend on readiness.</summary>
    public sealed record Liveness(bool Alive);

    /// <summary>The response of /ready. The reasons include both causes of unreadiness and warnings.</summary>
    public sealed record Readiness(bool Ready, IReadOnlyList<string> Reasons, string State);

    /// <summary>The answer of /cluster/members.</summary>
    public sealed record MembersBody(
        string SelfNode, string? Leader, string? Oldest, IReadOnlyList<MemberBody> Members, IReadOnlyList<UnreachableBody> Unreachable);

    /// <summary>A member, according to this node's gossip.</summary>
    public sealed record MemberBody(
        string Node,
        string Name,
        string NodeUid,
        string Status,
        IReadOnlyList<string> Roles,
        string? Http,
        string? Http2,
        string? Pbm);

    /// <summary>A member that is marked unreachable in this node's gossip.</summary>
    public sealed record UnreachableBody(string Node, string Name);

    /// <summary>The answer of /cluster/phi: this node's suspicion of every other member, and its evidence of crashes.</summary>
    public sealed record PhiBody(double Threshold, IReadOnlyList<PhiReading> Members, IReadOnlyList<EvidenceRow> Evidence);

    /// <summary>The answer of /cluster/shards.</summary>
    public sealed record ShardTypesBody(IReadOnlyList<string> EntityTypeKeys);

    /// <summary>The answer of /cluster/shards/{name}: every region that answered, and those that did not.</summary>
    public sealed record ShardsBody(string TypeName, bool Complete, IReadOnlyList<RegionBody> Regions, IReadOnlyList<string> Failed);

    /// <summary>A node's region.</summary>
    public sealed record RegionBody(string Node, string Name, IReadOnlyList<ShardBody> Shards);

    /// <summary>A shard and how many entities are in its memory.</summary>
    public sealed record ShardBody(string ShardId, int Entities);

    /// <summary>Acknowledges a leave or down request, which the cluster completes asynchronously.</summary>
    public sealed record MemberChangeBody(string Node, string Name, string Operation);

    /// <summary>
    /// The response of /cluster/overview: the optional dashboard features, shard counts, and each node's report and HTTP endpoint.
    /// </summary>
    public sealed record OverviewBody(
        string SelfNode,
        DateTimeOffset Time,
        IReadOnlyList<string> Features,
        IReadOnlyDictionary<string, int> ShardCounts,
        IReadOnlyList<OverviewNodeBody> Nodes,
        IReadOnlyList<EndpointBody> Doors)
    {
        /// <summary>The URL of the guided tour.</summary>
        public Uri? Tour { get; init; }
    }

    /// <summary>A node's report and its age.</summary>
    public sealed record OverviewNodeBody(double AgeMs, NodeReport Report);

    /// <summary>Where a node's HTTP listens, as host:port.</summary>
    public sealed record EndpointBody(string Node, string Http);

    /// <summary>A node's minimum log level.</summary>
    public sealed record LogLevelBody(string Level);

    /// <summary>Tells an /events client that it missed events.</summary>
    /// <param name="Lost">The number of events known to be missing.</param>
    /// <param name="Gaps">The gaps, including those of unknown size.</param>
    [method: JsonConstructor]
    public sealed record LostBody(long Lost, IReadOnlyList<GapBody>? Gaps = null)
    {
        /// <summary>Creates a notice of lost events without gap details.</summary>
        public LostBody(long Lost)
            : this(Lost, Gaps: null)
        {
        }
    }

    /// <summary>A gap in one node's events.</summary>
    /// <param name="After">The last event ID before the gap, or null if the client had no event from that node.</param>
    /// <param name="Before">The first event ID after the gap, or null if the node is no longer a member.</param>
    /// <param name="Lost">The number of events known to be missing.</param>
    public sealed record GapBody(string? After, string? Before, long Lost);

    /// <summary>The body of PUT /v1/requests/{id}.</summary>
    [JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
    public sealed record SubmitBody(string GroupId, int Change);

    /// <summary>The outcome of a scaling request.</summary>
    public sealed record RequestBody(string RequestId, string Outcome, string? GroupId, int? Change, string? Owner, string? Error)
    {
        /// <summary>The shard that the ID belongs to. Only a read returns it.</summary>
        public string? Shard { get; init; }

        /// <summary>True if the owner was silent. <c>Owner</c> then names the node that ran the request instead.</summary>
        public bool? BypassedOwner { get; init; }
    }

    /// <summary>A page of executed requests. <c>Next</c> is null on the last page.</summary>
    public sealed record EffectsBody(IReadOnlyList<EffectBody> Effects, string? Next);

    /// <summary>The effect of an executed request.</summary>
    public sealed record EffectBody(string RequestId, string GroupId, int Change);

    /// <summary>The groups that requests changed.</summary>
    public sealed record GroupsBody(IReadOnlyList<GroupBody> Groups);

    /// <summary>A group's current name, the sum and the number of its executed requests, and its <c>TENANT/ID</c>.</summary>
    public sealed record GroupBody(string GroupId, long Capacity, long Requests, string Id);

    /// <summary>
    /// The serializer options for responses. Relaxed escaping keeps "+2" readable in a terminal and is safe outside HTML. Types without a
    /// source-generated serializer use reflection.
    /// </summary>
    internal static readonly JsonSerializerOptions Answers = new(NodeJsonContext.Default.Options)
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        TypeInfoResolver = JsonTypeInfoResolver.Combine(NodeJsonContext.Default, new DefaultJsonTypeInfoResolver()),
    };

    /// <summary>Serializes a body as one line of JSON.</summary>
    public static byte[] Line<T>(T body) => JsonSerializer.SerializeToUtf8Bytes(body, typeof(T), Answers);

    /// <summary>The Retry-After value for transient errors, in seconds.</summary>
    public const string Soon = "1";

    /// <summary>
    /// Writes a JSON response without flushing, so that the headers and body go out in one write when the handler returns.
    /// </summary>
    public static Task WriteAsync<T>(HttpContext http, int status, T body)
    {
        http.Response.StatusCode = status;
        var json = Line(body);
        if (status == StatusCodes.Status503ServiceUnavailable)
        {
            if (RequiredKeys.MayRetry(http, json))
                http.Response.Headers.RetryAfter = Soon;
            if (http.RequestServices?.GetService<ClusterDoctor>()?.Outage() is { } outage)
                json = WithOutage(json, outage);
        }

        http.Response.ContentType = "application/json; charset=utf-8";
        http.Response.ContentLength = json.Length;
        http.Response.BodyWriter.Write(json);
        return Task.CompletedTask;
    }

    /// <summary>Appends the doctor's summary to the error text, which is what every client shows.</summary>
    private static byte[] WithOutage(byte[] json, string outage)
    {
        if (JsonNode.Parse(json) is not JsonObject body || (body["error"] is JsonObject otter ? otter["message"] : body["error"]) is not JsonValue text)
            return json;
        text.ReplaceWith($"{text.ToString().TrimEnd('.')}. {outage}");
        return Line(body);
    }

    /// <summary>Writes an error.</summary>
    public static Task WriteErrorAsync(HttpContext http, int status, string error) =>
        OtterError.IsRead(http.Request) ? OtterError.WriteAsync(http, status, error) : WriteAsync(http, status, new ErrorBody(error));
}

/// <summary>Serializers made at compile time: no reflection at run time, a faster start and less memory.</summary>
[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    RespectNullableAnnotations = true, RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(KeptAnswer))]
[JsonSerializable(typeof(HealthSummary))]
[JsonSerializable(typeof(TransactionJson.TransactionBody))]
[JsonSerializable(typeof(TransactionJson.TransactionAnswerBody))]
[JsonSerializable(typeof(NodeJson.ErrorBody))]
[JsonSerializable(typeof(EventRow))]
[JsonSerializable(typeof(NodeJson.OverviewBody))]
[JsonSerializable(typeof(WatchJson.GossipBody))]
[JsonSerializable(typeof(WatchJson.CopyBody))]
[JsonSerializable(typeof(WatchJson.TimelineBody))]
[JsonSerializable(typeof(WatchJson.LocalEventsBody))]
[JsonSerializable(typeof(NodeJson.MemberChangeBody))]
[JsonSerializable(typeof(NodeJson.MemberBody))]
[JsonSerializable(typeof(NodeJson.LostBody))]
[JsonSerializable(typeof(NodeJson.Liveness))]
[JsonSerializable(typeof(NodeJson.Readiness))]
[JsonSerializable(typeof(NodeJson.MembersBody))]
[JsonSerializable(typeof(NodeJson.PhiBody))]
[JsonSerializable(typeof(NodeJson.ShardTypesBody))]
[JsonSerializable(typeof(NodeJson.ShardsBody))]
[JsonSerializable(typeof(NodeJson.SubmitBody))]
[JsonSerializable(typeof(NodeJson.RequestBody))]
[JsonSerializable(typeof(NodeJson.EffectsBody))]
[JsonSerializable(typeof(NodeJson.GroupsBody))]
[JsonSerializable(typeof(RegisterJson.ValueBody))]
[JsonSerializable(typeof(RegisterJson.SwappedBody))]
[JsonSerializable(typeof(RegisterJson.IncrementedBody))]
[JsonSerializable(typeof(RegisterJson.AppendedBody))]
[JsonSerializable(typeof(NodeJson.LogLevelBody))]
[JsonSerializable(typeof(RegisterJson.ProblemBody))]
[JsonSerializable(typeof(RegisterJson.NotDoneBody))]
[JsonSerializable(typeof(RegisterJson.IncrementBody))]
[JsonSerializable(typeof(RegisterJson.SwapBody))]
[JsonSerializable(typeof(RegisterJson.InspectionsBody))]
[JsonSerializable(typeof(RegisterJson.ChangeBody))]
[JsonSerializable(typeof(RegisterJson.ReplicasBody))]
[JsonSerializable(typeof(FaultJson.ShapeBody))]
[JsonSerializable(typeof(FaultJson.ClockBody))]
[JsonSerializable(typeof(FaultJson.NodeClockBody))]
[JsonSerializable(typeof(FaultJson.ProcessBody))]
[JsonSerializable(typeof(FaultJson.NodeProcessBody))]
[JsonSerializable(typeof(FaultJson.RulesBody))]
[JsonSerializable(typeof(FaultJson.OutcomeBody))]
[JsonSerializable(typeof(FaultJson.StatusBody))]
[JsonSerializable(typeof(NodeFaultStatus))]
[JsonSerializable(typeof(RecipeJson.OpenBody))]
[JsonSerializable(typeof(RecipeJson.RenewBody))]
[JsonSerializable(typeof(RecipeJson.CommandBody))]
[JsonSerializable(typeof(RecipeJson.SessionBody))]
[JsonSerializable(typeof(RecipeJson.RenewedBody))]
[JsonSerializable(typeof(JsonObject))]
[JsonSerializable(typeof(QuorumJson.ObjectBody))]
[JsonSerializable(typeof(QuorumJson.QuorumNotDoneBody))]
[JsonSerializable(typeof(QuorumJson.PlacementBody))]
[JsonSerializable(typeof(QuorumJson.ReportsBody))]
[JsonSerializable(typeof(QuorumJson.RepairsBody))]
[JsonSerializable(typeof(TraceCommandBody))]
[JsonSerializable(typeof(TracedBody))]
[JsonSerializable(typeof(PlaygroundBody))]
[JsonSerializable(typeof(CrdtJson.ChangeCrdtBody))]
[JsonSerializable(typeof(CrdtJson.TypesBody))]
[JsonSerializable(typeof(CrdtJson.NamesBody))]
[JsonSerializable(typeof(CrdtJson.CrdtBody))]
[JsonSerializable(typeof(CrdtJson.CrdtNotDoneBody))]
[JsonSerializable(typeof(CrdtJson.DeletedCrdtBody))]
[JsonSerializable(typeof(CrdtJson.BehindBody))]
[JsonSerializable(typeof(DocumentJson.EditBody))]
[JsonSerializable(typeof(DocumentJson.CursorBody))]
[JsonSerializable(typeof(DocumentJson.EditedBody))]
[JsonSerializable(typeof(DocumentJson.TextBody))]
[JsonSerializable(typeof(DocumentJson.TextChangeBody))]
[JsonSerializable(typeof(DocumentJson.PresentBody))]
[JsonSerializable(typeof(DocumentJson.DeletedBody))]
[JsonSerializable(typeof(BackupJson.BackupBody))]
[JsonSerializable(typeof(BackupJson.BackupListBody))]
internal sealed partial class NodeJsonContext : JsonSerializerContext;
