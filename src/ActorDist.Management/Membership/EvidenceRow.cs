using System.Text.Json.Serialization;
using ActorDist.Core.Membership;

namespace ActorDist.Management.Membership;

/// <summary>The investigation of a suspected crash. Members are identified by node name, such as n1.</summary>
/// <param name="Address">The suspect's address.</param>
/// <param name="Name">The suspect's name.</param>
/// <param name="Uid">The suspect's Akka UID.</param>
/// <param name="State">The state of the investigation.</param>
/// <param name="IsOpen">False once the suspect was removed or repeatedly found alive.</param>
/// <param name="Reason">The first sign of a crash.</param>
/// <param name="Since">The time of the first sign, by this node's clock.</param>
/// <param name="RefusedBy">The members whose probe got "connection refused".</param>
/// <param name="VetoedBy">The members that found the suspect alive or its port open.</param>
/// <param name="DecidedBy">The member that downed the suspect on this evidence, or null.</param>
/// <param name="DecidedAfterMs">Milliseconds from the first sign to the decision, measured on this node.</param>
internal sealed record EvidenceRow(
    string Address,
    string Name,
    long Uid,
    [property: JsonConverter(typeof(JsonStringEnumConverter<EvidenceState>))] EvidenceState State,
    bool IsOpen,
    string Reason,
    DateTimeOffset Since,
    IReadOnlyList<string> RefusedBy,
    IReadOnlyList<string> VetoedBy,
    string? DecidedBy,
    double? DecidedAfterMs)
{
    /// <summary>Whether the first sign was a lost connection.</summary>
    [JsonIgnore]
    public bool LostConnection { get; init; }
}
