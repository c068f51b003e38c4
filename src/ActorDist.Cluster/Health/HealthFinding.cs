using System.Text.Json.Serialization;

namespace ActorDist.Cluster.Health;

/// <summary>The result of one check. Scripts select it by <paramref name="Check"/>, so those names are stable.</summary>
internal sealed record HealthFinding(string Check, HealthStatus Status, string Message, string? Remedy = null)
{
    /// <summary>The node concerned, or null for the whole cluster.</summary>
    public string? Node { get; init; }

    /// <summary>For an available store: how many more replicas can fail.</summary>
    public int? Tolerates { get; init; }

    public override string ToString() => Remedy is null ? Message : $"{Message} {Remedy}";
}

[JsonConverter(typeof(JsonStringEnumConverter<HealthStatus>))]
internal enum HealthStatus
{
    [JsonStringEnumMemberName("ok")]
    Ok = 0,

    /// <summary>Requests are served, but an operator should act.</summary>
    [JsonStringEnumMemberName("warning")]
    Warning = 1,

    /// <summary>Some requests fail now.</summary>
    [JsonStringEnumMemberName("critical")]
    Critical = 2,
}

/// <summary>All findings, and the worst status among them.</summary>
internal sealed record Diagnosis(HealthStatus Status, IReadOnlyList<HealthFinding> Checks, HealthSummary Summary);
