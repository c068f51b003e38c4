using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorDist.Verification.Histories;

namespace ActorDist.Lab.Soak.Workloads;

/// <summary>What a client asked and was told.</summary>
/// <param name="Process">The client, under a new number after each operation of unknown outcome.</param>
/// <param name="Function">What was asked, in a word.</param>
/// <param name="Key">The object; null where there is only one.</param>
/// <param name="Input">The argument; null for none.</param>
/// <param name="Call">When, in nanoseconds since the round's start.</param>
internal sealed record ClientOperation(int Process, string Function, string? Key, JsonNode? Input, long Call)
{
    /// <summary>For JSON in messages. Reports escape it when they show it.</summary>
    public static readonly JsonSerializerOptions Format = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>The HTTP requests that it took.</summary>
    public IReadOnlyList<(HttpMethod Method, Uri At)> Requests { get; init; } = [];

    public string Summary =>
        $"{Function} {Input?.ToJsonString(Format)} -> {Outcome.ToString().ToLowerInvariant()} {(Output is JsonValue ? $"{Output}" : Output?.ToJsonString(Format))}".TrimEnd();

    /// <summary>What it was told; null where it was told nothing.</summary>
    public JsonNode? Output { get; init; }

    /// <summary>When it was told, or gave up; null where it still waits.</summary>
    public long? Return { get; init; }

    /// <summary>How it ended.</summary>
    public OperationOutcome Outcome { get; init; }
}
