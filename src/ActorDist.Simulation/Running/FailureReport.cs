using System.Net;

namespace ActorDist.Simulation.Running;

/// <summary>A failed seed as text and as a self-contained page. All times are virtual seconds since the start, as in the log.</summary>
internal sealed class FailureReport(SeedRequest request, SeedOutcome outcome, string folder, string replay)
{
    private const int Left = 110;
    private const int Width = 850;
    private const int Row = 32;

    public string Page => Path.Combine(folder, "report.html");

    public string Details => string.Join('\n', [
        .. outcome.Notes, .. outcome.Hints, .. Faults(), .. Surroundings,
        $"Log: {Path.Combine(folder, MachineLog.FileName)}", $"Report: {Page}", $"Replay: {replay}",
    ]);

    private string[] Surroundings => outcome.AroundCounterexample is []
        ? []
        : ["Events nearest to the counterexample:", .. outcome.AroundCounterexample.Select(each => $"{each}")];

    public void Save() => File.WriteAllText(Page, $$"""
        <!DOCTYPE html>
        <html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
        <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
        <title>Seed {{request.Seed}} failed</title>
        <style>
        body { font: 15px/1.5 system-ui, sans-serif; max-width: 1000px; margin: 2em auto; padding: 0 1em }
        pre { background: #f4f5f7; padding: 1em; white-space: pre-wrap; overflow-wrap: anywhere }
        </style></head><body>
        <h1>Seed {{request.Seed}} failed</h1>
        <p>{{Escape(request.Name)}}: {{Escape(outcome)}}</p>
        <pre>{{Escape(string.Join('\n', outcome.Notes.Concat(outcome.Hints).Concat(Surroundings).Prepend(outcome.Failure)))}}</pre>
        <h2>Timeline</h2>
        <p>A triangle is a start. A circle is the beginning or end of a fault. The <a href="{{MachineLog.FileName}}">log</a> uses the same clock.</p>
        {{Draw()}}
        <pre>{{Escape(string.Join('\n', outcome.Events))}}</pre>
        <h2>Replay</h2><pre>{{Escape(replay)}}</pre>
        </body></html>
        """);

    private static string Escape(object text) => WebUtility.HtmlEncode($"{text}");

    /// <summary>All events after the first starts. The cause of a failure can lie minutes before its symptom.</summary>
    private string[] Faults()
    {
        var faults = outcome.Events.SkipWhile(each => each.Text is Timeline.Starts).ToList();
        return [faults is [] ? "No faults were injected." : "Faults:", .. faults.Select(each => $"{each}")];
    }

    private string Draw()
    {
        var lanes = outcome.Events.GroupBy(each => each.Machine, StringComparer.Ordinal).ToList();
        var rows = lanes.Select((lane, index) => $"""
            <g transform="translate(0 {((index + 1) * Row) + 10})"><text y="5">{Escape(lane.Key)}</text>
            <path d="M{Left} 0h{Width}" stroke="#bbb"/>{string.Concat(lane.Select(Mark))}</g>
            """);
        var ticks = Enumerable.Range(0, 6).Select(tick => outcome.SimulatedSeconds * tick / 5)
            .Select(time => $"""<text x="{X(time)}" y="15" text-anchor="middle">{time:0.#} s</text>""");
        return $"""<svg viewBox="0 0 1000 {(lanes.Count + 1) * Row}" font-size="13">{string.Concat(ticks.Concat(rows))}</svg>""";

        int X(double seconds) => Left + (int)(Width * seconds / Math.Max(outcome.SimulatedSeconds, 0.001));

        string Mark(TimelineEvent each) => each.Text is Timeline.Starts
            ? $"""<path d="M{X(each.Seconds)} -7l11 7l-11 7z" fill="#1a7f37"><title>{Escape(each)}</title></path>"""
            : $"""<circle cx="{X(each.Seconds)}" r="5" fill="#c0282d"><title>{Escape(each)}</title></circle>""";
    }
}
