using System.Globalization;

namespace ActorDist.Management.Commands;

/// <summary>Explains parse errors caused by invisible characters, such as the line feed that <c>echo</c> appends to a number.</summary>
internal static class NumberText
{
    /// <summary>Describes the first non-digit byte. Returns null if there is none or it is a visible ASCII character.</summary>
    public static string? Fault(ReadOnlySpan<byte> value)
    {
        var sign = value is [(byte)'-' or (byte)'+', ..] ? 1 : 0;
        var wrong = value[sign..].IndexOfAnyExceptInRange((byte)'0', (byte)'9');
        if (wrong < 0 || value[sign + wrong] is > 0x20 and < 0x7f)
            return null;
        var name = value[sign + wrong] switch
        {
            (byte)'\n' => " (a line feed)",
            (byte)'\r' => " (a carriage return)",
            (byte)' ' => " (a blank)",
            _ => "",
        };
        return string.Create(
            CultureInfo.InvariantCulture,
                $"byte {sign + wrong + 1} of {value.Length} is 0x{value[sign + wrong]:X2}{name}, which is not a digit");
    }
}
