using System.Text;

namespace ActorDist.Pbm.CommandLine;

/// <summary>Reads text from a file or standard input, as UTF-8 unless a byte-order mark says otherwise.</summary>
internal static class TextInput
{
    /// <summary>The name that stands for standard input.</summary>
    public const string Standard = "-";

    /// <summary>Opens a file, or standard input, to be read line by line.</summary>
    /// <exception cref="UsageException">It cannot be read.</exception>
    public static TextReader Open(string file)
    {
        try
        {
            var stream = file is Standard ? Console.OpenStandardInput() : File.OpenRead(file);
            return new StreamReader(stream, new UTF8Encoding(encoderShouldEmitUTF8Identifier: true, throwOnInvalidBytes: true));
        }
        catch (Exception unreadable) when (unreadable is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new UsageException($"cannot read '{file}': {unreadable.Message}");
        }
    }

    /// <summary>Reads the whole text, including a trailing line feed.</summary>
    /// <exception cref="UsageException">The input is unreadable or is not text.</exception>
    public static string ReadAll(string file)
    {
        using var reader = Open(file);
        try
        {
            return reader.ReadToEnd();
        }
        catch (Exception unreadable) when (unreadable is IOException or DecoderFallbackException)
        {
            throw Unreadable(file, unreadable);
        }
    }

    /// <summary>The next line, or null at the end.</summary>
    /// <inheritdoc cref="ReadAll"/>
    public static async ValueTask<string?> ReadLineAsync(TextReader reader, string file, CancellationToken cancel)
    {
        try
        {
            return await reader.ReadLineAsync(cancel);
        }
        catch (Exception unreadable) when (unreadable is IOException or DecoderFallbackException)
        {
            throw Unreadable(file, unreadable);
        }
    }

    private static UsageException Unreadable(string file, Exception why) => new(why is DecoderFallbackException { BytesUnknown: { } bytes }
        ? $"{Name(file)} is not UTF-8: it contains the byte 0x{Convert.ToHexString(bytes)}; save it as UTF-8"
        : $"cannot read {Name(file)}: {why.Message}");

    private static string Name(string file) => file is Standard ? "standard input" : $"'{file}'";
}
