using System.Globalization;
using System.Text;

namespace ActorDist.Core.Recipes;

/// <summary>
/// A session ID, written <c>group.number</c>. The register <c>session/group</c> stores the session. Numbers are never reused in a group.
/// </summary>
/// <param name="Group">Name of the register that holds the session.</param>
/// <param name="Number">Version of that register when the session was opened.</param>
public readonly record struct SessionId(string Group, long Number)
{
    /// <summary>Longest text, in bytes of UTF-8.</summary>
    public const int MaxBytes = 96;

    /// <summary>Parses a session ID.</summary>
    /// <exception cref="FormatException">The text is not a session ID.</exception>
    public static SessionId Parse(string text)
    {
        var dot = text.LastIndexOf('.');
        if (dot <= 0 || Encoding.UTF8.GetByteCount(text) > MaxBytes
            || !long.TryParse(text.AsSpan(dot + 1), NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            || text[dot + 1] == '0')
        {
            throw new FormatException(
                $"'{text}' is not a session ID. Expected group.number, without leading zeros, in at most {MaxBytes} bytes");
        }

        return new SessionId(text[..dot], number);
    }

    /// <inheritdoc/>
    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Group}.{Number}");
}
