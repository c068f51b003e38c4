using System.Globalization;
using System.Text.Json;
using ActorDist.Pbm.Protocol;

namespace ActorDist.Pbm;

/// <summary>
/// A command that a repeat could apply twice, and its idempotency key. pbm chooses the key before it sends the command, so it can offer
/// a safe retry even if the node never answers.
/// </summary>
/// <param name="retry">The command with its key as an argument.</param>
/// <param name="key">The key.</param>
/// <param name="isGiven">Whether the user gave the key.</param>
internal sealed class KeyedCommand(IReadOnlyList<string> retry, string key, bool isGiven)
{
    private const string Prefix = "actordist-auto.";

    /// <summary>A longer line has a value from a file, which would fill the screen.</summary>
    private const int MaxLine = 1000;

    /// <summary>The key to send beside the command's words, or null if they have one.</summary>
    public string? GeneratedKey => isGiven ? null : key;

    /// <summary>Returns null if the command runs without a key.</summary>
    public static KeyedCommand? Of(IReadOnlyList<string> words, PbmFrames.Command? definition, long? epoch)
    {
        if (definition?.Arguments.FirstOrDefault(each => each.Generated) is not { } argument)
            return null;

        var values = ValuesOf(words, definition);
        if (values.TryGetValue(argument.Name, out var given))
            return string.Equals(given, "none", StringComparison.OrdinalIgnoreCase) ? null : new KeyedCommand(words, given, isGiven: true);

        // A key requires a majority, which a local update must not.
        var defaultLevel = definition.Arguments.FirstOrDefault(each => each.Name is "level") is { Values: [var first, ..] } ? first : null;
        if (values.GetValueOrDefault("level", defaultLevel ?? "") is "local")
            return null;

        // A retry would open another session, and get the result of the first one.
        if (definition.Arguments.Any(each => each.Name is "session") && !values.ContainsKey("session"))
            return null;

        // A wait can outlast a short-lived key.
        var lifetime = values.ContainsKey("wait") ? null : epoch?.ToString(CultureInfo.InvariantCulture);
        var generated = $"{Prefix}{lifetime}.{Guid.NewGuid():N}";
        return new KeyedCommand([.. words, argument.Switches[^1], generated], generated, isGiven: false);
    }

    /// <summary>
    /// Whether the command may have been applied despite this error. For a generated key, the node's <c>failed</c> refers only to one
    /// attempt, and a user who gives such a key is retrying.
    /// </summary>
    public bool IsLeftUnknownBy(PbmFrames.Incoming error) =>
        error.Fault is "unknown" || (isGiven && key.StartsWith(Prefix, StringComparison.Ordinal) && HasFailed(error));

    /// <summary>The advice after an unknown outcome.</summary>
    public string Advice(PbmConnection connection, bool hasNodeFailed)
    {
        var isShortLived = key.StartsWith(Prefix, StringComparison.Ordinal) && !key.StartsWith($"{Prefix}.", StringComparison.Ordinal);
        var limit = isShortLived ? " within 8 minutes of the first attempt" : "";
        var line = ResendLine.Of(connection, retry, hasNodeFailed);
        if (line.Length > MaxLine)
            line = isGiven ? "the same command" : $"the same command with {retry[^2]} {key}";

        return $"An attempt may have been applied. To retry without applying it twice, run this{limit}:\n  {line}";
    }

    private static bool HasFailed(PbmFrames.Incoming error) => error.Data is { ValueKind: JsonValueKind.Object } data
        && data.TryGetProperty("outcome", out var outcome)
        && string.Equals(outcome.ToString(), "failed", StringComparison.OrdinalIgnoreCase);

    /// <summary>The given arguments by name. A flag has an empty value.</summary>
    private static Dictionary<string, string> ValuesOf(IReadOnlyList<string> words, PbmFrames.Command definition)
    {
        var values = new Dictionary<string, string>(StringComparer.Ordinal);
        for (var i = 0; i < words.Count; i++)
        {
            var word = words[i];
            if (definition.Arguments.FirstOrDefault(each => each.Switches.Contains(word, StringComparer.Ordinal)) is not { } argument)
                continue;

            var hasValue = !argument.Flag && i + 1 < words.Count;
            values[argument.Name] = hasValue ? words[++i] : "";
        }

        return values;
    }
}
