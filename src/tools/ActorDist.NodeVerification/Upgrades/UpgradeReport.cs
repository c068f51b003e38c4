using System.Text.Json;
using System.Text.Json.Serialization;
using ActorDist.Harness.Verdicts;

namespace ActorDist.NodeVerification.Upgrades;

/// <summary>The result of a rolling upgrade under load.</summary>
/// <param name="Verdict">Held if no write was lost and requests failed only during restarts.</param>
/// <param name="Reason">The explanation, or null if the run passed.</param>
/// <param name="Restarts">How many nodes were started with the other version.</param>
/// <param name="Acknowledged">Acknowledged writes per store.</param>
/// <param name="AgainDuringRestarts">Attempts that failed during a restart and were retried.</param>
/// <param name="FailedOtherwise">Attempts that failed at any other time.</param>
/// <param name="LongestSeconds">The longest time from the first try of a change to its answer.</param>
internal sealed record UpgradeReport(
    Verdict Verdict,
    string? Reason,
    int Restarts,
    IReadOnlyDictionary<string, int> Acknowledged,
    int AgainDuringRestarts,
    int FailedOtherwise,
    double LongestSeconds)
{
    private static readonly JsonSerializerOptions Format = new(JsonSerializerDefaults.Web)
    {
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
    };

    /// <summary>Whether the cluster's last upgrade was finalized when this one began.</summary>
    public bool StartedFinalized { get; init; }

    /// <summary>Serializes the report as one line of JSON.</summary>
    public string ToJson() => JsonSerializer.Serialize(this, Format);
}
