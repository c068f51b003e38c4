using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorDist.Verification.Histories;

namespace ActorDist.NodeVerification.Workloads;

/// <summary>One client operation.</summary>
/// <param name="Process">The client's process number, which changes after each unknown outcome.</param>
/// <param name="Function">The operation name.</param>
/// <param name="Key">The key, or null if there is only one object.</param>
/// <param name="Input">The argument; null for none.</param>
/// <param name="Call">The call time, in nanoseconds since the round's start.</param>
internal sealed record ClientOperation(int Process, string Function, string? Key, JsonNode? Input, long Call)
{
    /// <summary>For JSON in messages. Reports escape it when they show it.</summary>
    public static readonly JsonSerializerOptions Format = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>The HTTP requests that it took.</summary>
    public IReadOnlyList<(HttpMethod Method, Uri At)> Requests { get; init; } = [];

    public string Summary =>
        $"{Function} {Input?.ToJsonString(Format)} -> {Outcome.ToString().ToLowerInvariant()} {(Output is JsonValue ? $"{Output}" : Output?.ToJsonString(Format))}".TrimEnd();

    /// <summary>The reply, if any.</summary>
    public JsonNode? Output { get; init; }

    /// <summary>The time of the reply or timeout, or null if still pending.</summary>
    public long? Return { get; init; }

    /// <summary>How it ended.</summary>
    public OperationOutcome Outcome { get; init; }
}
