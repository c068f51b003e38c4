using System.Text.Json.Serialization;

namespace ActorDist.Harness.Cloud;

/// <summary>A server as the cloud lists it.</summary>
/// <param name="Id">The cloud's ID, which is never reused.</param>
/// <param name="Group">The tag of its scaling group.</param>
/// <param name="Name">The name given at creation.</param>
/// <param name="Status">BUILD, ACTIVE, ERROR, DELETED, or a status set by the operator.</param>
/// <param name="Token">The client token of its creation.</param>
/// <param name="Epoch">The fencing token of its creation.</param>
/// <param name="Created">The creation time, in UTC.</param>
/// <param name="Label">A short client-supplied text that listings include.</param>
internal sealed record CloudServer(
    string Id, string Group, string Name, string Status, string Token, long Epoch, DateTimeOffset Created, string Label)
{
    /// <summary>Its nodes at load balancers.</summary>
    public IReadOnlyList<CloudNode> Nodes { get; init; } = [];

    /// <summary>The cluster that owns its group, if one has named itself.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? OwnerCluster { get; init; }

    /// <summary>The first cluster that owned its group.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? FirstCluster { get; init; }

    /// <summary>Why a real server has failed.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Fault { get; init; }

    /// <summary>A real server's process.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Pid { get; init; }

    /// <summary>The web requests that a real server has answered since its process started.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? Requests { get; init; }

    /// <summary>The load balancer that a real server should join, because it has no launch configuration.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? DefaultBalancer { get; init; }
}

/// <summary>A backend of a load balancer.</summary>
/// <param name="Balancer">The load balancer.</param>
/// <param name="Server">The server, which may be outside this cloud.</param>
/// <param name="Port">The server's port.</param>
/// <param name="Condition">ENABLED, or DRAINING if it gets no new connections.</param>
/// <param name="Changed">When the condition last changed, in UTC.</param>
/// <param name="Connections">The open requests of a real server, or the count that the operator set if that is higher.</param>
internal sealed record CloudNode(string Balancer, string Server, int Port, string Condition, DateTimeOffset Changed, int Connections);

/// <summary>The cloud's record of one performed or rejected call.</summary>
/// <param name="Seq">Its number, from 1 without a gap.</param>
/// <param name="At">When, UTC.</param>
/// <param name="Action">created, deleted, disowned, attached, draining, detached, fenced, refused, or faulted.</param>
/// <param name="Server">The server, if any.</param>
/// <param name="Group">The group.</param>
/// <param name="Token">The client token of a creation.</param>
/// <param name="Epoch">The fencing token that it was asked with; 0 for the operator, who is not fenced.</param>
/// <param name="Detail">What was asked, and why it was refused.</param>
internal sealed record LedgerEntry(
    long Seq, DateTimeOffset At, string Action, string Server, string Group, string Token, long Epoch, string Detail);
