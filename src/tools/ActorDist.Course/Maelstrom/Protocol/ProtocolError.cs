using System.Text.Json.Nodes;

namespace ActorDist.Course.Maelstrom.Protocol;

/// <summary>A Maelstrom error code.</summary>
/// <param name="Code">Codes 0 to 30 are predefined. Custom codes start at 1000.</param>
/// <param name="Name">The error's name.</param>
/// <param name="IsDefinite">Whether the operation definitely did not and will not take effect.</param>
internal sealed record ProtocolError(long Code, string Name, bool IsDefinite)
{
    /// <summary>The key has no value.</summary>
    public const int KeyDoesNotExist = 20;

    /// <summary>The key has another value.</summary>
    public const int PreconditionFailed = 22;

    /// <summary>The request type is not supported.</summary>
    public const int NotSupported = 10;

    private static readonly Dictionary<long, ProtocolError> Known = new ProtocolError[]
    {
        new(0, "timeout", IsDefinite: false),
        new(1, "node-not-found", IsDefinite: true),
        new(NotSupported, "not-supported", IsDefinite: true),
        new(11, "temporarily-unavailable", IsDefinite: true),
        new(12, "malformed-request", IsDefinite: true),
        new(13, "crash", IsDefinite: false),
        new(14, "abort", IsDefinite: true),
        new(KeyDoesNotExist, "key-does-not-exist", IsDefinite: true),
        new(21, "key-already-exists", IsDefinite: true),
        new(PreconditionFailed, "precondition-failed", IsDefinite: true),
        new(30, "txn-conflict", IsDefinite: true),
    }.ToDictionary(error => error.Code);

    /// <summary>Whether a correct node could return this error, because of a key's state or a transaction conflict.</summary>
    public static bool IsOfState(string error) => Known.Values.Any(each => each.Code >= KeyDoesNotExist && error.StartsWith($"{each.Name}:", StringComparison.Ordinal));

    /// <summary>Parses an error reply. An unknown code is treated as indefinite.</summary>
    public static ProtocolError Of(JsonObject body) => body["code"] is JsonValue value && value.TryGetValue<long>(out var code)
        ? Known.GetValueOrDefault(code) ?? new ProtocolError(code, $"error {code}", IsDefinite: false)
        : new ProtocolError(-1, "error without a code", IsDefinite: false);
}
