using System.Globalization;
using System.Xml.Linq;
using ActorDist.Bench.Registers.Output;

namespace ActorDist.Bench.Curves;

/// <summary>
/// Renders one SVG panel per curve. Sizes are evenly spaced, and the CPU axis starts at zero so that noise is not exaggerated.
/// </summary>
internal static class CurveChart
{
    private const int Columns = 3;
    private const int Width = 300;
    private const int Height = 170;
    private const int Margin = 40;
    private const int Top = 55;
    private const int Bottom = 140;
    private static readonly XNamespace Svg = "http://www.w3.org/2000/svg";

    public static string Draw(IReadOnlyList<CurvePoint> points)
    {
        var curves = points.GroupBy(point => point.Curve, StringComparer.Ordinal).ToArray();
        var (width, height) = (Width * Math.Min(Columns, curves.Length), Height * ((curves.Length + Columns - 1) / Columns));
        return Element(
            "svg",
            [("width", width), ("height", height), ("viewBox", $"0 0 {width} {height}"), ("font-family", "sans-serif"), ("font-size", 11), ("text-anchor", "middle")],
            Element("title", [], "CPU time per operation, summed over all nodes"),
            Element("rect", [("width", width), ("height", height), ("fill", "white")]),
            curves.Select((curve, i) => Element("g", [("transform", $"translate({i % Columns * Width} {i / Columns * Height})")], Panel([.. curve])))) + "\n";
    }

    private static IEnumerable<XElement> Panel(CurvePoint[] points)
    {
        var most = Math.Max(1, points.Max(point => point.Use.ServerCpuMicrosPerOp));
        var places = points.Select((point, i) => (
            X: Margin + (i * (Width - (2 * Margin)) / Math.Max(1, points.Length - 1)),
            Y: Bottom - (int)((Bottom - Top) * point.Use.ServerCpuMicrosPerOp / most))).ToArray();
        var line = string.Join(' ', places.Select(place => string.Create(CultureInfo.InvariantCulture, $"{place.X},{place.Y}")));
        yield return Element("text", [("x", Width / 2), ("y", 22), ("font-weight", "bold")], $"{points[0].Curve}: {points[0].Operation}");
        yield return Element("line", [("x1", Margin), ("x2", Width - Margin), ("y1", Bottom), ("y2", Bottom), ("stroke", "#999")]);
        yield return Element("polyline", [("points", line), ("fill", "none"), ("stroke", "#0969da"), ("stroke-width", 2)]);
        foreach (var (point, (x, y)) in points.Zip(places))
        {
            yield return Element("circle", [("cx", x), ("cy", y), ("r", 3), ("fill", "#0969da")]);
            yield return Element("text", [("x", x), ("y", y - 9)], $"{Cells.Count(point.Use.ServerCpuMicrosPerOp)} us{(point.Use.IsClean ? "" : " (!)")}");
            yield return Element("text", [("x", x), ("y", Bottom + 15)], Cells.Count(point.Size));
        }
    }

    private static XElement Element(string name, (string Name, object Value)[] attributes, params object[] content) =>
        new(Svg + name, attributes.Select(attribute => new XAttribute(attribute.Name, attribute.Value)), content);
}
