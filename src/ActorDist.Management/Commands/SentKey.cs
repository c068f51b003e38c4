using System.Text;

namespace ActorDist.Management.Commands;

/// <summary>Reads the text of an idempotency key, in the same way for every interface.</summary>
internal static class SentKey
{
    /// <summary>How JavaScript, Java, Ruby, Lua, C and Go print a missing value.</summary>
    private static readonly string[] Placeholders = ["undefined", "null", "(null)", "nil", "<nil>", "<no value>", "NaN", "[object Object]"];

    /// <summary>Removes the double quotes of the IETF draft's form, a structured string (RFC 8941). Any other key is unchanged.</summary>
    public static string Unquoted(string key)
    {
        if (key is not ['"', .., '"'])
            return key;

        var text = new StringBuilder(key.Length);
        var end = key.Length - 1;
        for (var i = 1; i < end; i++)
        {
            if (key[i] == '"')
                return key;
            if (key[i] == '\\')
            {
                i++;
                if (i == end || key[i] is not ('"' or '\\'))
                    return key;
            }

            text.Append(key[i]);
        }

        return Unquoted(text.ToString());
    }

    /// <summary>Whether the key means that the caller wants none.</summary>
    public static bool Declines(string key) =>
        string.Equals(Unquoted(key), "none", StringComparison.OrdinalIgnoreCase) && !IsPlaceholder(key);

    /// <summary>Returns an error if an unset variable produces this key, or else null. Different writes would share such a key.</summary>
    /// <param name="field">The key's name in the caller's interface.</param>
    /// <param name="key">The key as sent.</param>
    public static string? PlaceholderError(string field, string key) => IsPlaceholder(key)
        ? $"{field} is '{key}', which an unset variable sends. Nothing was done. Use a new value, such as a UUID, for each write."
        : null;

    private static bool IsPlaceholder(string key)
    {
        var text = Unquoted(key).Trim();
        if (Guid.TryParse(text.Replace("urn:uuid:", "", StringComparison.OrdinalIgnoreCase), out var guid))
            return guid == Guid.Empty;

        // Python's None is no deliberate refusal of a key.
        return text is "" or "None" || Placeholders.Contains(text, StringComparer.OrdinalIgnoreCase);
    }
}
