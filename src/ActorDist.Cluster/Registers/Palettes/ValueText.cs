using System.Text;
using System.Text.Unicode;
using ActorDist.Management.Commands;

namespace ActorDist.Cluster.Registers.Palettes;

/// <summary>Prints a value in one line of a terminal, whatever its bytes are.</summary>
internal static class ValueText
{
    /// <summary>The number of bytes printed for a binary value. --json prints all of them.</summary>
    private const int MaxHexBytes = 64;

    /// <summary>Text with its control characters escaped, or the first bytes in hexadecimal.</summary>
    public static string Of(ReadOnlySpan<byte> value)
    {
        if (Utf8.IsValid(value))
            return TerminalText.Escape(Encoding.UTF8.GetString(value));
        var hex = Convert.ToHexStringLower(value[..Math.Min(value.Length, MaxHexBytes)]);
        return $"{value.Length} bytes: 0x{hex}{(value.Length > MaxHexBytes ? " ..." : "")}";
    }
}
