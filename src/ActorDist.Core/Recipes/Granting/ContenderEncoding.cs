using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Core.Recipes.Granting;

/// <summary>
/// The stored form of a contender. <see cref="Contender.Ticket"/> has no field of its own.
/// A waiter stores it in its unused token field. A holder stores the ticket's age as four octal digits: the numbers of padding bytes
/// in four LEB128 integers. Without padding, the grant is unclaimed.
/// </summary>
internal static class ContenderEncoding
{
    /// <summary>The most versions between a holder's ticket and its token. The digits hold the age plus one, or 0 for no ticket.</summary>
    public const int MaxTicketAge = (8 * 8 * 8 * 8) - 2;

    /// <summary>The most bytes by which a grant enlarges a contender.</summary>
    public const int MaxGrowth = RecipeEncoding.MaxTokenBytes + (4 * 7);

    public static void Write(ref SpanWriter writer, Contender contender)
    {
        var isWaiting = contender.Token == 0;
        var digits = isWaiting || contender.Ticket == 0 ? 0 : (int)(contender.Token - contender.Ticket + 1);
        writer.Text(contender.Session, digits & 7);
        writer.Text(contender.Name, (digits >> 3) & 7);
        writer.PaddedUnsigned((ulong)contender.Permits, (digits >> 6) & 7);
        writer.Unsigned((ulong)(isWaiting ? contender.Ticket : contender.Token));
        writer.Unsigned((ulong)contender.Depth);
        writer.PaddedBytes(contender.Data.Span, (digits >> 9) & 7);
    }

    public static Contender Read(ref SpanReader reader, ReadOnlyMemory<byte> content, bool isWaiting)
    {
        var digits = PeekPadding(reader, "session");
        var session = reader.Text(content.Span, "session", SessionId.MaxBytes);
        digits |= PeekPadding(reader, "name") << 3;
        var name = reader.Text(content.Span, "name", RecipeLimits.MaxNameBytes);
        digits |= PeekPadding(reader, "permits") << 6;
        var permits = reader.Count("permits", RecipeLimits.MaxContenders);
        var (token, depth) = (reader.NonNegative("token"), reader.Count("depth", int.MaxValue));
        digits |= PeekPadding(reader, "data") << 9;
        var data = content[reader.Bytes("data", RecipeLimits.MaxDataBytes)];
        return new Contender(session, name, permits, isWaiting ? 0 : token, depth, data)
        {
            Ticket = isWaiting ? token : digits == 0 ? 0 : token - digits + 1,
        };
    }

    private static int PeekPadding(SpanReader reader, string field)
    {
        var start = reader.Position;
        var shortest = SpanWriter.SizeOf(reader.Unsigned(field));
        return reader.Position - start - shortest;
    }
}
