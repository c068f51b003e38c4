using System.Globalization;

namespace ActorDist.Cluster.Registers;

/// <summary>Names what keeps a value from being a number where people do not see it, such as the line feed that <c>echo</c> puts behind the digits.</summary>
public static class NumberText
{
    /// <summary>The first byte that is no digit, if it is one that nobody sees; null where the value shows by itself what is wrong.</summary>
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
