using System.Globalization;
using System.Text;
using ActorDist.Harness.Runs;

namespace ActorDist.Harness.Reports;

/// <summary>Draws the columns of a table as lines against its first column. Both axes start at zero.</summary>
internal static class TablePlot
{
    private const int Left = 40, Right = 500, Top = 50, Bottom = 260;
    private static readonly string[] Colours = ["#0969da", "#c0282d", "#6e7781"];

    public static string Draw(RunTable table)
    {
        var rows = table.Rows.Select(row => row.Select(cell => int.Parse(cell, CultureInfo.InvariantCulture)).ToArray()).ToList();
        var (maxX, maxY) = (Math.Max(1, rows.Max(row => row[0])), Math.Max(1, rows.Max(row => row[1..].Max())));
        var svg = new StringBuilder(Svg.Open(Right + 170, Bottom + 45));
        Add($"""<path d="M{Left} {Top}V{Bottom}H{Right}" fill="none" stroke="#999"/>""");
        Label(Left, Top - 28, table.Title, "start");
        Label((Left + Right) / 2, Bottom + 35, table.Columns[0]);
        rows.ForEach(row => Label(X(row), Bottom + 16, $"{row[0]}"));
        foreach (var column in Enumerable.Range(1, table.Columns.Count - 1))
        {
            var (colour, points) = (Colours[(column - 1) % Colours.Length], string.Join(' ', rows.Select(row => $"{X(row)},{Y(row[column])}")));
            Add($"""<g fill="{colour}"><polyline points="{points}" fill="none" stroke="{colour}" stroke-width="2"/>""");
            Label(Right + 8, Y(rows[^1][column]), $"{rows[^1][column]}: {table.Columns[column]}", "start");
            Add("</g>");
        }

        foreach (var value in (int[])[0, maxY / 2, maxY])
            Label(Left - 6, Y(value) + 4, $"{value}", "end");
        return svg.AppendLine("</svg>").ToString();

        int X(int[] row) => Left + ((Right - Left) * row[0] / maxX);

        int Y(int value) => Bottom - ((Bottom - Top) * value / maxY);

        void Label(int x, int y, string text, string anchor = "middle") => Add($"""<text x="{x}" y="{y}" text-anchor="{anchor}">{Svg.Text(text)}</text>""");

        void Add(string markup) => svg.AppendLine(markup);
    }
}
