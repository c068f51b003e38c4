using System.Globalization;
using System.Text;
using ActorDist.Lab.Runs;
using ActorDist.Verification.Judgements;

namespace ActorDist.Lab.Reports;

/// <summary>
/// Messages as arrows between the lines of those who sent and got them (Lamport 1978). Time goes to the right, a step for each sending and arrival: not to
/// scale, so that one can follow each.
/// </summary>
internal static class MessageDiagram
{
    private const int Left = 60;
    private const int Step = 22;
    private const int Row = 60;
    private const int Top = 30;

    /// <summary>Draws what a run kept of its messages; nothing where it kept none.</summary>
    public static string Draw(RunRecord run)
    {
        if (run.Messages.Count == 0)
            return "";
        var moments = run.Messages.SelectMany((message, index) => ((long Time, int Message, bool IsArrival)[])
            [(message.Sent, index, false), .. message.Received is { } received ? [(received, index, true)] : Array.Empty<(long, int, bool)>()])
            .Order().Select((moment, place) => ((moment.Message, moment.IsArrival), place)).ToDictionary();
        string[] lines =
        [
            .. run.Nodes,
            .. run.Messages.SelectMany(message => (string[])[message.Source, message.Destination]).Except(run.Nodes, StringComparer.Ordinal)
                .OrderBy(name => name.Length).ThenBy(name => name, StringComparer.Ordinal),
        ];
        var width = Left + ((moments.Count + 2) * Step);
        var svg = new StringBuilder("<h2>Messages</h2><p>").Append(CultureInfo.InvariantCulture, $"{run.Messages.Count} messages, ")
            .Append(CultureInfo.InvariantCulture, $"{run.Messages[0].Sent / 1e9:0.000} to {run.Messages[^1].Sent / 1e9:0.000} s; not to scale, each send and receive is one step. Red: lost.</p><div class=\"drawing\">")
            .Append(Svg.Open(width, (lines.Length * Row) + Top));
        foreach (var (place, name) in lines.Index())
        {
            svg.Append(CultureInfo.InvariantCulture, $"""
                <line x1="{Left}" y1="{Y(place)}" x2="{width - 10}" y2="{Y(place)}" stroke="#d0d7de"/><text x="{Left - 6}" y="{Y(place) + 4}" text-anchor="end" font-weight="bold">{Svg.Text(name)}</text>

                """);
        }

        foreach (var (index, message) in run.Messages.Index())
        {
            var (x, y) = (X((index, false)), Y(Array.IndexOf(lines, message.Source)));
            var to = Y(Array.IndexOf(lines, message.Destination));
            var (endX, endY) = message.Received is null ? (x + Step, (y + to) / 2) : (X((index, true)), to);
            var colour = message.Received is null ? Svg.Colour(Verdict.Violated) : message.InReplyTo is null ? "#2f6fb3" : "#6e7781";
            svg.Append(CultureInfo.InvariantCulture, $"""
                <g><title>{Svg.Text(Describe(message))}</title><line x1="{x}" y1="{y}" x2="{endX}" y2="{endY}" stroke="{colour}" stroke-width="1.5"/><circle cx="{endX}" cy="{endY}" r="3" fill="{colour}"/>
                <text x="{x + 3}" y="{y + (to > y ? 12 : -5)}" font-size="9" fill="{colour}">{Svg.Text(message.Type)}</text></g>

                """);
        }

        return svg.Append("</svg></div>\n").ToString();

        int X((int, bool) moment) => Left + ((moments[moment] + 1) * Step);

        static int Y(int place) => Top + (place * Row);
    }

    private static string Describe(RunMessage message) => string.Create(
        CultureInfo.InvariantCulture,
        $"{message.Type}{(message.Number is { } number ? $" {number}" : "")}{(message.InReplyTo is { } asked ? $" in reply to {asked}" : "")}, {message.Source} to {message.Destination}, sent at {message.Sent / 1e9:0.000} s, ")
        + (message.Received is { } received ? string.Create(CultureInfo.InvariantCulture, $"{(received - message.Sent) / 1e6:0.0} ms on its way") : "lost");
}
