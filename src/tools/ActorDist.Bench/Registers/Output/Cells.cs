using System.Globalization;

namespace ActorDist.Bench.Registers.Output;

/// <summary>Formats numbers for tables.</summary>
internal static class Cells
{
    private const double OneDigitFrom = 10;

    /// <summary>The placeholder for a missing value.</summary>
    public const string Nothing = "-";

    /// <summary>A whole number with separators.</summary>
    public static string Count(double? value) => value?.ToString("N0", CultureInfo.InvariantCulture) ?? Nothing;

    /// <summary>Milliseconds: two digits after the point below 10, one above.</summary>
    public static string Milliseconds(double? value) =>
        value?.ToString(value < OneDigitFrom ? "0.00" : "0.0", CultureInfo.InvariantCulture) ?? Nothing;

    /// <summary>Formats a ratio, such as 1.25x.</summary>
    public static string Ratio(double? value) =>
        value is { } ratio ? ratio.ToString(ratio < OneDigitFrom ? "0.00" : "0.0", CultureInfo.InvariantCulture) + "x" : Nothing;

    /// <summary>A number with two digits after the point.</summary>
    public static string Hundredths(double? value) => value?.ToString("0.00", CultureInfo.InvariantCulture) ?? Nothing;

    /// <summary>Formats a byte count in KiB, with one digit after the point.</summary>
    public static string Kibibytes(double? bytes) => (bytes / 1024)?.ToString("N1", CultureInfo.InvariantCulture) ?? Nothing;

    /// <summary>Formats a byte count in MiB.</summary>
    public static string Mebibytes(double bytes) => (bytes / (1024 * 1024)).ToString("N0", CultureInfo.InvariantCulture);
}
