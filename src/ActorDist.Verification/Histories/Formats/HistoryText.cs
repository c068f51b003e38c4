using System.Buffers.Binary;
using System.IO.Compression;
using System.Text;
using System.Text.Unicode;

namespace ActorDist.Verification.Histories.Formats;

/// <summary>From the bytes of a file to its text.</summary>
internal static class HistoryText
{
    private static readonly (byte[] Start, string Kind, string Command)[] OtherPackings =
    [
        ([.. "PK"u8, 3, 4], "zip archive", "unzip"),
        ([.. "BZh"u8], "bzip2 file", "bunzip2"),
        ([0xFD, .. "7zXZ"u8], "xz file", "unxz"),
        ([0x28, 0xB5, 0x2F, 0xFD], "zstd file", "unzstd"),
    ];

    /// <summary>Unpacks gzip; anything else stays as it is.</summary>
    /// <exception cref="FormatException">It is damaged or cut off, or packed otherwise.</exception>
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

        // GZipStream says nothing where a file is cut off. So something known is packed behind it, which only comes out if all before it does.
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

    /// <summary>Text without a mark is UTF-8, unless every second of its first bytes is zero, as in UTF-16.</summary>
    /// <exception cref="FormatException">It is neither; the message names the line, from 1.</exception>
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

        // Where a carriage return alone ends a line, a comment would go on to the end of the file.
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
