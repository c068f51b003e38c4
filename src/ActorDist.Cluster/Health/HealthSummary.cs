using System.Text.Json.Serialization;

namespace ActorDist.Cluster.Health;

/// <summary>
/// The services available through one node, with the causes of any outage and the repair steps. All status displays use it.
/// </summary>
/// <param name="Node">The node whose view this is.</param>
/// <param name="Status">Critical if a service is unavailable.</param>
/// <param name="Message">The replica count and <paramref name="Services"/> in words.</param>
/// <param name="Services">The keys are registers, requests, quorum-store and crdts.</param>
/// <param name="Nodes">Every member and replica.</param>
/// <param name="Causes">The problems, one sentence each.</param>
/// <param name="Commands">The repair, in order.</param>
/// <param name="Notes">Remarks that need no action.</param>
/// <param name="State">The node's lifecycle state. If it is not a member, a cause gives the reason.</param>
internal sealed record HealthSummary(
    string Node,
    HealthStatus Status,
    string Message,
    IReadOnlyDictionary<string, Availability> Services,
    IReadOnlyList<SeenNode> Nodes,
    IReadOnlyList<string> Causes,
    IReadOnlyList<string> Commands,
    IReadOnlyList<string> Notes,
    string State)
{
    public override string ToString() => $"Seen from {Node}: {string.Join(' ', Causes.Prepend(Message))}"
        + (Commands.Count > 0 ? $" To repair, run: {string.Join("; ", Commands)}" : "");
}

/// <param name="Name">The node's name.</param>
/// <param name="State">Its member status in lower case, or one of the constants.</param>
/// <param name="IsReplica">Whether the replica set has this name.</param>
/// <param name="IsSuspected">Whether any member has reported it unreachable.</param>
internal sealed record SeenNode(string Name, string State, bool IsReplica = false, bool IsSuspected = false)
{
    /// <summary>A member that does not answer the observer.</summary>
    public const string Unreachable = "unreachable";

    /// <summary>A replica that is not a member.</summary>
    public const string Gone = "gone";

    /// <summary>The observer itself, before it has joined.</summary>
    public const string Waiting = "waiting";

    /// <summary>Any other node, before the observer has joined.</summary>
    public const string Unknown = "unknown";
}

[JsonConverter(typeof(JsonStringEnumConverter<Availability>))]
internal enum Availability
{
    [JsonStringEnumMemberName("unavailable")]
    Unavailable,

    /// <summary>Success depends on the key or the operation.</summary>
    [JsonStringEnumMemberName("partial")]
    Partial,

    [JsonStringEnumMemberName("unknown")]
    Unknown,

    [JsonStringEnumMemberName("available")]
    Available,
}
