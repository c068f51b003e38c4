using System.Buffers;
using System.Text;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Core.Recipes;

/// <summary>Encoding helpers for recipes: strings, and values whose size is not known in advance.</summary>
internal static class RecipeEncoding
{
    /// <summary>The longest encoding of a token, epoch or ID.</summary>
    public const int MaxTokenBytes = 9;

    /// <summary>Large enough for a maximum-size state plus the growth caused by one command.</summary>
    private const int ScratchBytes = RegisterState.MaxContentBytes + 3 * RecipeLimits.MaxCommandBytes;

    private static readonly UTF8Encoding Strict = new(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true);

    public delegate void Write<in T>(T value, ref SpanWriter writer);

    public static byte[] Encode<T>(T value, Write<T> write)
    {
        var scratch = ArrayPool<byte>.Shared.Rent(ScratchBytes);
        var writer = new SpanWriter(scratch);
        write(value, ref writer);
        var encoded = scratch.AsSpan(0, writer.Length).ToArray();
        ArrayPool<byte>.Shared.Return(scratch);
        return encoded;
    }

    public static void Text(this ref SpanWriter writer, string text, int padding = 0)
    {
        try
        {
            writer.PaddedBytes(Strict.GetBytes(text), padding);
        }
        catch (EncoderFallbackException e)
        {
            throw new FormatException("a text holds a surrogate without its partner", e);
        }
    }

    public static string Text(this ref SpanReader reader, ReadOnlySpan<byte> buffer, string field, int limit)
    {
        try
        {
            return Strict.GetString(buffer[reader.Bytes(field, limit)]);
        }
        catch (DecoderFallbackException e)
        {
            throw new FormatException($"{field}: not UTF-8", e);
        }
    }

    /// <summary>Reads a count that cannot be more than a limit.</summary>
    public static int Count(this ref SpanReader reader, string field, int limit)
    {
        var count = reader.Unsigned(field);
        return count <= (ulong)limit ? (int)count : throw new FormatException($"{field}: {count}, the limit is {limit}");
    }

    /// <summary>Checks that a contender, member or item name is printable and within the length limit.</summary>
    public static void CheckName(string field, string name, bool mayBeEmpty)
    {
        if (name.Length == 0 && !mayBeEmpty)
            throw new FormatException($"{field} is empty");
        if (name.Any(char.IsControl))
            throw new FormatException($"{field} holds a control character");
        var bytes = Encoding.UTF8.GetByteCount(name);
        if (bytes > RecipeLimits.MaxNameBytes)
            throw new FormatException($"{field} is {bytes} bytes of UTF-8, the limit is {RecipeLimits.MaxNameBytes}");
    }
}
