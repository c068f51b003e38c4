using System.Text.Json.Serialization;

namespace ActorDist.Bench.Registers.Loads;

/// <summary>The direction of the throughput over the rounds of one measurement.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<Trend>))]
internal enum Trend
{
    /// <summary>No trend stands out from the noise.</summary>
    [JsonStringEnumMemberName("none")]
    None,

    /// <summary>Later rounds are faster.</summary>
    [JsonStringEnumMemberName("rising")]
    Rising,

    /// <summary>Later rounds are slower.</summary>
    [JsonStringEnumMemberName("falling")]
    Falling,
}
