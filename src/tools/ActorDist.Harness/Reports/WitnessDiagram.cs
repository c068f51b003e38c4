using System.Globalization;
using System.Text;
using ActorDist.Verification.Judgements;

namespace ActorDist.Harness.Reports;

/// <summary>Draws a counterexample, one row per operation. The axis shows the order of calls and returns and is not to scale.</summary>
internal static class WitnessDiagram
{
    /// <summary>Keeps the diagram readable.</summary>
    private const int Most = 20;

    private const int Width = 1000;
    private const int Left = 330;
    private const int Row = 30;

    /// <summary>Renders the SVG. The counterexample's last operation is the one with the impossible reply.</summary>
    public static string Draw(IReadOnlyList<WitnessOperation> witness)
    {
        WitnessOperation[] shown = [.. witness.TakeLast(Most).OrderBy(each => each.Call)];
        long[] moments = [.. shown.SelectMany(each => (long[])[each.Call, each.Return ?? long.MaxValue]).Distinct().Order()];
        var svg = new StringBuilder(Svg.Open(Width, (shown.Length * Row) + 10));
        foreach (var (row, each) in shown.Index())
        {
            var (left, right, top) = (X(each.Call), X(each.Return ?? long.MaxValue), (row * Row) + 4);
            svg.Append(CultureInfo.InvariantCulture, $"""
                <line x1="{Left}" y1="{top + 11}" x2="{Width - 10}" y2="{top + 11}" stroke="#ddd"/>
                <text x="0" y="{top + 15}" font-size="13"><tspan font-weight="bold">process {each.Process}</tspan> {Svg.Text(each.Text)}</text>
                <rect x="{left:0.0}" y="{top}" width="{right - left:0.0}" height="22" rx="3" fill="#fff" stroke="{Svg.Colour(Verdict.Violated)}" stroke-width="2"/>
                <text x="{(left + right) / 2:0.0}" y="{top + 15}" text-anchor="middle">{each.Call / 1e9:0.000} to {(each.Return is { } end ? string.Create(CultureInfo.InvariantCulture, $"{end / 1e9:0.000} s") : "never")}</text>

                """);
        }

        return svg.Append("</svg>\n").ToString();

        double X(long moment) => Left + ((Width - Left - 10) * (double)Array.BinarySearch(moments, moment) / Math.Max(1, moments.Length - 1));
    }
}
