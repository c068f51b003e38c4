using System.Text.Json.Nodes;

namespace ActorDist.Verification.Histories;

/// <summary>A raw history event in Jepsen's format.</summary>
/// <param name="Index">The position in the history, from 0.</param>
/// <param name="Time">Nanoseconds on one monotonic clock, or null if the history has no times.</param>
/// <param name="Process">The client, or <see cref="Nemesis"/>.</param>
/// <param name="Type">Invoke, ok, fail or info.</param>
/// <param name="Function">The operation's name, such as <c>read</c>. This is Jepsen's <c>:f</c>.</param>
/// <param name="Key">The target object, or null if the history has only one.</param>
/// <param name="Value">The argument or result. Do not modify it.</param>
/// <param name="Error">The reason for a failed or unknown outcome, if recorded.</param>
public sealed record HistoryEvent(
    long Index, long? Time, int Process, EventType Type, string Function, string? Key, JsonNode? Value, JsonNode? Error)
{
    /// <summary>The process number of fault injection, written as <c>nemesis</c>.</summary>
    public const int Nemesis = -1;
}
