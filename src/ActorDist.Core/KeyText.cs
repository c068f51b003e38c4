using System.Text;

namespace ActorDist.Core;

/// <summary>The text of keys: two parts with a slash between, printable, of bounded length.</summary>
internal static class KeyText
{
    /// <summary>Longest key, in UTF-8 bytes.</summary>
    public const int MaxBytes = 512;

    /// <summary>Why a text is not a key, or null.</summary>
    /// <param name="text">The text.</param>
    /// <param name="form">What its parts are called, such as <c>kind/name</c>.</param>
    /// <param name="countsFirstPart">False if users give only the second part, so that an error states the size of their input.</param>
    public static string? Fault(string text, string form, bool countsFirstPart = true)
    {
        var slash = text.IndexOf('/', StringComparison.Ordinal);
        if (slash <= 0 || slash == text.Length - 1)
            return $"key '{text}' is not of the form {form}";
        // Most keys are printable ASCII and can skip the per-character check.
        var units = text.AsSpan().ContainsAnyExceptInRange(' ', '~') ? text.AsSpan() : [];
        while (!units.IsEmpty)
        {
            if (Rune.DecodeFromUtf16(units, out var rune, out var used) != System.Buffers.OperationStatus.Done)
                return "key holds an unpaired surrogate";
            if (Rune.IsControl(rune))
                return $"key holds the control character U+{rune.Value:X4}";
            units = units[used..];
        }

        var bytes = Encoding.UTF8.GetByteCount(text);
        if (bytes <= MaxBytes)
            return null;

        var prefix = Encoding.UTF8.GetByteCount(text.AsSpan(0, slash + 1));
        if (countsFirstPart || prefix >= MaxBytes)
            return $"key is {bytes} bytes of UTF-8, the limit is {MaxBytes}";
        return $"{text[..slash]} name is {bytes - prefix} bytes of UTF-8, the limit is {MaxBytes - prefix}";
    }

    /// <summary>Order of the UTF-8 bytes, which is also the order of an ordered byte store.</summary>
    public static int Compare(string left, string right)
    {
        var length = Math.Min(left.Length, right.Length);
        var at = left.AsSpan(0, length).CommonPrefixLength(right.AsSpan(0, length));
        return at == length ? left.Length.CompareTo(right.Length) : Rank(left[at]).CompareTo(Rank(right[at]));
    }

    /// <summary>
    /// Ranks a UTF-16 unit in code point order. Surrogates stand for the highest code points, although their units lie below U+E000.
    /// </summary>
    private static int Rank(char unit) => char.IsSurrogate(unit) ? unit + 0x10000 : unit;
}
