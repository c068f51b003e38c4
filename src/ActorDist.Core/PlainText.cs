using System.Text;

namespace ActorDist.Core;

/// <summary>Decodes a user's text file as UTF-8, or as its byte-order mark says.</summary>
internal static class PlainText
{
    /// <summary>It has a preamble, because a reader otherwise switches to a lenient UTF-8 when it finds the mark.</summary>
    private static readonly UTF8Encoding Strict = new(encoderShouldEmitUTF8Identifier: true, throwOnInvalidBytes: true);

    /// <summary>Decodes a file's content.</summary>
    /// <exception cref="FormatException">The content is not valid UTF-8.</exception>
    public static string Decode(byte[] content)
    {
        try
        {
            using var reader = new StreamReader(new MemoryStream(content), Strict);
            return reader.ReadToEnd();
        }
        catch (DecoderFallbackException e)
        {
            throw new FormatException($"it has the byte 0x{Convert.ToHexString(e.BytesUnknown!)}, which is not UTF-8; save it as UTF-8", e);
        }
    }
}
