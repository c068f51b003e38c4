using System.Buffers;
using System.Text;
using System.Text.Unicode;

namespace ActorDist.Core;

/// <summary>
/// Decodes a user's text file as UTF-8, or as indicated by a byte-order mark, which is stripped. Other encodings are rejected, because
/// guessing would silently corrupt the text.
/// </summary>
public static class PlainText
{
    /// <summary>Decodes a file's content.</summary>
    /// <exception cref="FormatException">The content is binary or is not valid UTF-8.</exception>
    public static string Decode(ReadOnlySpan<byte> content)
    {
        var text = content switch
        {
            [0xEF, 0xBB, 0xBF, .. var rest] => FromUtf8(rest),
            [0xFF, 0xFE, 0, 0, .. var rest] => Encoding.UTF32.GetString(rest),
            [0xFF, 0xFE, .. var rest] => Encoding.Unicode.GetString(rest),
            [0xFE, 0xFF, .. var rest] => Encoding.BigEndianUnicode.GetString(rest),
            _ => FromUtf8(content),
        };
        if (text.Contains('\0', StringComparison.Ordinal))
            throw new FormatException("it contains zero bytes, so it is binary or UTF-16 without a byte-order mark; save it as UTF-8");
        // Convert CR-only line endings, or a comment would run to the end of the file.
        return text.Contains('\n', StringComparison.Ordinal) ? text : text.Replace('\r', '\n');
    }

    private static string FromUtf8(ReadOnlySpan<byte> content)
    {
        if (Utf8.IsValid(content))
            return Encoding.UTF8.GetString(content);
        var at = 0;
        while (Rune.DecodeFromUtf8(content[at..], out _, out var used) == OperationStatus.Done)
            at += used;
        throw new FormatException($"line {content[..at].Count((byte)'\n') + 1} holds the byte 0x{content[at]:X2}, which is not UTF-8; save it as UTF-8");
    }
}
