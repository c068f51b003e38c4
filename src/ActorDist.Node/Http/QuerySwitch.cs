using Microsoft.Extensions.Primitives;

namespace ActorDist.Node.Http;

/// <summary>Parses a Boolean query parameter: <c>true</c>, <c>on</c>, <c>false</c> or <c>off</c>, in any case.</summary>
internal static class QuerySwitch
{
    /// <summary>Returns the value, the default if the parameter is absent, or null if it is invalid or repeated.</summary>
    public static bool? Of(StringValues values, bool otherwise = false) => values switch
    {
        [] => otherwise,
        [{ } text] when Is(text, "true") || Is(text, "on") => true,
        [{ } text] when Is(text, "false") || Is(text, "off") => false,
        _ => null,
    };

    private static bool Is(string text, string word) => string.Equals(text, word, StringComparison.OrdinalIgnoreCase);
}
