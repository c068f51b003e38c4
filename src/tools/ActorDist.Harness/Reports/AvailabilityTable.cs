using System.Globalization;
using System.Text;
using ActorDist.Harness.Runs;
using ActorDist.Verification.Histories;

namespace ActorDist.Harness.Reports;

/// <summary>The availability table: one row per store and side, one column per phase, and a bar of outcomes in each cell.</summary>
internal static class AvailabilityTable
{
    /// <summary>Renders the table, or an empty string if there were no operations.</summary>
    public static string Of(RunRecord run)
    {
        if (run.Availability.Count == 0)
            return "";
        string[] phases =
        [
            .. run.Phases.Select(phase => phase.Name).Append(RunRecorder.AcrossPhases).Distinct(StringComparer.Ordinal)
                .Where(name => run.Availability.Any(each => string.Equals(each.Phase, name, StringComparison.Ordinal))),
        ];
        var html = new StringBuilder("<h2>Availability</h2><p>")
            .Append(Part(EventType.Ok, "answered")).Append(Part(EventType.Fail, "certainly not done")).Append(Part(EventType.Info, "unknown, may have been done"))
            .Append("</p><table><tr><th>store</th><th>side</th>").AppendJoin("", phases.Select(phase => $"<th>{Svg.Text(phase)}</th>")).Append("</tr>\n");
        foreach (var row in run.Availability.GroupBy(each => (each.Store, each.Side)))
        {
            html.Append(CultureInfo.InvariantCulture, $"<tr><td>{Svg.Text(row.Key.Store)}</td><td>{Svg.Text(row.Key.Side)}</td>")
                .AppendJoin("", phases.Select(phase => Cell(row.FirstOrDefault(each => string.Equals(each.Phase, phase, StringComparison.Ordinal)))))
                .Append("</tr>\n");
        }

        return html.Append("</table>\n").ToString();
    }

    private static string Cell(Availability? asked) => asked is not { Asked: > 0 } ? "<td></td>" : string.Create(
        CultureInfo.InvariantCulture,
        $"""
        <td title="{asked.Ok} answered, {asked.Failed} certainly not done, {asked.Unknown} unknown"><b>{100.0 * asked.Ok / asked.Asked:0} %</b> of {asked.Asked}
        <svg width="100" height="8" viewBox="0 0 {asked.Asked} 1" preserveAspectRatio="none" display="block"><rect width="{asked.Ok}" height="1" fill="{DrawnOperation.ColourOf(EventType.Ok)}"/><rect x="{asked.Ok}" width="{asked.Failed}" height="1" fill="{DrawnOperation.ColourOf(EventType.Fail)}"/><rect x="{asked.Ok + asked.Failed}" width="{asked.Unknown}" height="1" fill="{DrawnOperation.ColourOf(EventType.Info)}"/></svg></td>
        """);

    private static string Part(EventType end, string name) => $"<span style=\"color:{DrawnOperation.ColourOf(end)}\">&#9632;</span> {name} &nbsp; ";
}
