using System.IO.Compression;
using System.Text;

namespace ActorDist.Verification.Histories.Formats;

/// <summary>Decompresses and decodes a history file.</summary>
internal static class HistoryText
{
    private static readonly UTF8Encoding Strict = new(encoderShouldEmitUTF8Identifier: true, throwOnInvalidBytes: true);

    private static ReadOnlySpan<byte> End => "the end"u8;

    /// <summary>Returns the text as UTF-8 with line feeds.</summary>
    /// <exception cref="FormatException">The file is damaged or truncated, or is not text.</exception>
    public static ArraySegment<byte> ToUtf8(byte[] contents)
    {
        try
        {
            using var reader = new StreamReader(contents is [0x1F, 0x8B, ..] ? Unpack(contents) : new MemoryStream(contents), Strict);
            using var text = new MemoryStream(contents.Length + 1);
            using var writer = new StreamWriter(text) { NewLine = "\n" };
            while (reader.ReadLine() is { } line)
                writer.WriteLine(line);
            writer.Flush();
            return new ArraySegment<byte>(text.GetBuffer(), 0, (int)text.Length);
        }
        catch (InvalidDataException e)
        {
            throw new FormatException("the gzip data is damaged or truncated", e);
        }
        catch (DecoderFallbackException e)
        {
            throw new FormatException("it is not UTF-8. Unpack it, or convert it with iconv", e);
        }
    }

    /// <summary>
    /// GZipStream reports truncation only under a switch of the whole process, which a library must not set. So this appends a known
    /// member, which decompresses only if everything before it is complete.
    /// </summary>
    private static MemoryStream Unpack(byte[] contents)
    {
        using var both = new MemoryStream();
        both.Write(contents);
        using (var pack = new GZipStream(both, CompressionLevel.Fastest, leaveOpen: true))
            pack.Write(End);
        both.Position = 0;

        using var unpack = new GZipStream(both, CompressionMode.Decompress);
        using var unpacked = new MemoryStream();
        unpack.CopyTo(unpacked);
        if (!unpacked.GetBuffer().AsSpan(0, (int)unpacked.Length).EndsWith(End))
            throw new InvalidDataException();

        return new MemoryStream(unpacked.GetBuffer(), 0, (int)unpacked.Length - End.Length);
    }
}
