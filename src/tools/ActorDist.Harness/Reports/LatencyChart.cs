using System.Globalization;
using System.Text;
using ActorDist.Harness.Runs;

namespace ActorDist.Harness.Reports;

/// <summary>Plots latency and throughput over the run, with faults as shaded bands.</summary>
internal static class LatencyChart
{
    private const int Width = 960;
    private const int Height = 340;
    private const int Left = 60;
    private const int LatencyBottom = 200;
    private const int RateTop = 230;
    private const int RateBottom = 310;
    private const double LeastMs = 0.1;
    private const double MostMs = 10_000;

    /// <summary>Renders the chart as SVG.</summary>
    public static string Draw(CheckedHistory history, RunRecord run)
    {
        var operations = DrawnOperation.Of(history.Events);
        var start = Math.Floor(operations.Select(each => each.From).DefaultIfEmpty(0).Min());
        var end = Math.Max(start + 1, operations.Select(each => each.To).DefaultIfEmpty(0).Max());
        var svg = new StringBuilder(Svg.Open(Width, Height));
        foreach (var fault in run.Faults.Where(fault => fault.NotMade is null && fault.From < end && fault.To > start))
        {
            svg.Append(CultureInfo.InvariantCulture, $"""
                <rect x="{X(Math.Max(fault.From, start)):0.0}" y="10" width="{X(Math.Min(fault.To, end)) - X(Math.Max(fault.From, start)):0.0}" height="300" fill="#c0282d" fill-opacity="0.12"><title>{Svg.Text(fault.What)}</title></rect>

                """);
        }

        var free = 0.0;
        foreach (var phase in run.Phases.Where(phase => phase.From < end && phase.To > start && X(Math.Max(phase.From, start)) >= free))
        {
            // Labels that would overlap the previous one are skipped.
            var left = X(Math.Max(phase.From, start));
            free = left + (phase.Name.Length * 5);
            svg.Append(CultureInfo.InvariantCulture, $"<text x=\"{left:0.0}\" y=\"9\" font-size=\"9\">{Svg.Text(phase.Name)}</text>\n");
        }

        for (var ms = LeastMs; ms <= MostMs; ms *= 10)
        {
            svg.Append(CultureInfo.InvariantCulture, $"""
                <line x1="{Left}" y1="{Y(ms):0.0}" x2="{Width - 10}" y2="{Y(ms):0.0}" stroke="#ddd"/><text x="{Left - 5}" y="{Y(ms) + 4:0.0}" text-anchor="end">{ms:0.###} ms</text>

                """);
        }

        foreach (var each in operations)
        {
            svg.Append(CultureInfo.InvariantCulture, $"""
                <circle cx="{X(each.From):0.0}" cy="{Y((each.To - each.From) * 1000):0.0}" r="1.8" fill="{each.Colour}"/>

                """);
        }

        var rates = operations.GroupBy(each => (int)each.To).ToDictionary(second => second.Key, second => second.ToArray());
        var most = Math.Max(1, rates.Values.Select(second => second.Length).DefaultIfEmpty(0).Max());
        foreach (var (second, ended) in rates)
        {
            var bottom = (double)RateBottom;
            foreach (var kind in ended.GroupBy(each => each.End).OrderBy(kind => kind.Key))
            {
                var height = (double)(RateBottom - RateTop) * kind.Count() / most;
                bottom -= height;
                svg.Append(CultureInfo.InvariantCulture, $"""
                    <rect x="{X(second):0.0}" y="{bottom:0.0}" width="{Math.Max(1, X(second + 1) - X(second) - 1):0.0}" height="{height:0.0}" fill="{kind.First().Colour}"><title>{kind.Count()} in second {second}</title></rect>

                    """);
            }
        }

        svg.Append(CultureInfo.InvariantCulture, $"<text x=\"{Left - 5}\" y=\"{RateTop + 4}\" text-anchor=\"end\">{most} /s</text>\n");
        for (var second = (int)start; second <= end; second += Math.Max(1, (int)((end - start) / 20)))
            svg.Append(CultureInfo.InvariantCulture, $"<text x=\"{X(second):0.0}\" y=\"{RateBottom + 14}\" text-anchor=\"middle\">{second} s</text>\n");
        return svg.Append("</svg>\n").ToString();

        double X(double seconds) => Left + ((Width - Left - 10) * (seconds - start) / (end - start));
    }

    private static double Y(double ms) =>
        LatencyBottom - ((LatencyBottom - 20) * Math.Log10(Math.Clamp(ms, LeastMs, MostMs) / LeastMs) / Math.Log10(MostMs / LeastMs));
}
