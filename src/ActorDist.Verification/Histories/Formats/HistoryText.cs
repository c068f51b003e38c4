using System.Buffers.Binary;
using System.IO.Compression;
using System.Text;
using System.Text.Unicode;

namespace ActorDist.Verification.Histories.Formats;

/// <summary>Decompresses and decodes a history file.</summary>
internal static class HistoryText
{
    private static readonly (byte[] Start, string Kind, string Command)[] OtherPackings =
    [
        ([.. "PK"u8, 3, 4], "zip archive", "unzip"),
        ([.. "BZh"u8], "bzip2 file", "bunzip2"),
        ([0xFD, .. "7zXZ"u8], "xz file", "unxz"),
        ([0x28, 0xB5, 0x2F, 0xFD], "zstd file", "unzstd"),
    ];

    /// <summary>Decompresses gzip data. Uncompressed data is returned as is.</summary>
    /// <exception cref="FormatException">The data is damaged, truncated or in another compression format.</exception>
    public static ArraySegment<byte> Unpack(byte[] contents)
    {
        ArgumentNullException.ThrowIfNull(contents);
        foreach (var (start, kind, command) in OtherPackings)
        {
            if (contents.AsSpan().StartsWith(start))
                throw new FormatException($"it is a {kind}: unpack it first, with {command}");
        }

        if (contents is not [0x1F, 0x8B, ..])
            return contents;

        // GZipStream does not report truncation. Append a known gzip member, which decompresses only if everything before it is complete.
        var end = "the end"u8.ToArray();
        using var both = new MemoryStream();
        both.Write(contents);
        using (var pack = new GZipStream(both, CompressionLevel.Fastest, leaveOpen: true))
            pack.Write(end);
        both.Position = 0;

        // The trailer gives the unpacked size. It may be damaged, so it is only a bounded hint.
        var size = contents.Length < sizeof(uint) ? 0 : BinaryPrimitives.ReadUInt32LittleEndian(contents.AsSpan(^sizeof(uint)));
        using var unpacked = new MemoryStream((int)Math.Min(size, Math.Min(100L * contents.Length, 1 << 30)) + end.Length);
        try
        {
            using var unpack = new GZipStream(both, CompressionMode.Decompress);
            unpack.CopyTo(unpacked);
        }
        catch (InvalidDataException e)
        {
            throw Damaged(e);
        }

        var found = new ArraySegment<byte>(unpacked.GetBuffer(), 0, (int)unpacked.Length);
        return found.AsSpan().EndsWith(end) ? found[..^end.Length] : throw Damaged(null);
    }

    /// <summary>
    /// Converts text to UTF-8. Without a byte-order mark, it is read as UTF-16 if its first bytes alternate with zeros, otherwise as UTF-8.
    /// </summary>
    /// <exception cref="FormatException">The text is not valid UTF-8. The message gives the line number.</exception>
    public static ArraySegment<byte> ToUtf8(ArraySegment<byte> contents)
    {
        var (encoding, mark) = contents switch
        {
            [0xEF, 0xBB, 0xBF, ..] => (Encoding.UTF8, 3),
            [0xFF, 0xFE, 0, 0, ..] => (Encoding.UTF32, 4),
            [0xFF, 0xFE, ..] => (Encoding.Unicode, 2),
            [0xFE, 0xFF, ..] => (Encoding.BigEndianUnicode, 2),
            [not 0, 0, not 0, 0, ..] => (Encoding.Unicode, 0),
            [0, not 0, 0, not 0, ..] => (Encoding.BigEndianUnicode, 0),
            _ => (Encoding.UTF8, 0),
        };
        if (encoding is UTF8Encoding)
            CheckUtf8(contents);
        var text = encoding is UTF8Encoding
            ? contents[mark..]
            : Encoding.Convert(encoding, Encoding.UTF8, contents.Array!, contents.Offset + mark, contents.Count - mark);
        if (text.AsSpan().Contains((byte)'\n') || !text.AsSpan().Contains((byte)'\r'))
            return text;

        // Convert CR-only line endings, or a comment would run to the end of the file.
        var copy = text.ToArray();
        copy.AsSpan().Replace((byte)'\r', (byte)'\n');
        return copy;
    }

    private static void CheckUtf8(ReadOnlySpan<byte> contents)
    {
        if (Utf8.IsValid(contents))
            return;
        var line = 1;
        foreach (var range in contents.Split((byte)'\n'))
        {
            if (!Utf8.IsValid(contents[range]))
                throw new FormatException(
                    $"line {line} is not valid UTF-8. The file is damaged or has another encoding (try iconv -f WINDOWS-1252 -t UTF-8)");
            line++;
        }
    }

    private static FormatException Damaged(Exception? cause) => new("the gzip data is damaged or truncated", cause);
}
