using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Verification.Judgements;

namespace ActorDist.Harness.Reports;

/// <summary>A run as one self-contained page: the conclusion, the player, then the sections for which the run has data.</summary>
internal static partial class ReportPage
{
    private const string ChecksNote = "<p class=\"quiet\">&#10007; marks a model that the store's history violates. That is expected "
        + "if the store does not promise the model, so only the verdict at the top is about the claim.</p>";

    /// <summary>Writes the page.</summary>
    public static string Of(RunRecord run, IReadOnlyList<CheckedHistory> histories)
    {
        var page = new StringBuilder();
        var word = run.Verdict.ToString().ToLowerInvariant();
        page.Append(CultureInfo.InvariantCulture, $"""
            <main class="report"><div class="headline"><h1>{T(run.Experiment)}</h1><p class="verdict {word}">{word}</p>
            <span class="source">{(run.World is "simulated" ? "Simulation" : "Real processes")}</span></div>
            {ReportOpening.Of(run)}
            <div id="player"></div><div id="messages"></div>
            {(histories.Count == 0 ? "" : $"<h2>Consistency checks</h2>{ChecksNote}{string.Concat(histories.Select(Promised))}")}
            {AvailabilityTable.Of(run)}
            """);
        Table(page, "Totals", ["measure", "value"], run.Counts.Select(each =>
            (string[])[T(each.Key), each.Value.ToString(CultureInfo.InvariantCulture)]));
        foreach (var table in run.Tables)
            Table(page, T(table.Title), [.. table.Columns.Select(T)], table.Rows.Select(row => (string[])[.. row.Select(T)]));
        page.AppendJoin("", run.Tables.Where(table => table.IsPlotted).Select(TablePlot.Draw));
        Table(page, "Faults and their evidence", ["fault", "from", "to", "evidence"], run.Faults.Select(each => (string[])
        [
            T(each.What), S(each.From), S(each.To),
            each.NotMade is { } why ? $"<b>not injected</b>: {T(why)}" : each.Evidence.Count == 0 ? "<b>not proven</b>: no effect was observed"
                : string.Join("<br>", each.Evidence.Select(T)),
        ]));
        foreach (var history in histories)
            Append(page, run, history);
        Table(page, "Events", ["time", "event", "detail"], run.Events.Select(each => (string[])[S(each.Seconds), T(each.What), T(each.Detail)]));
        if (run.Nodes.Count > 0 && run.Phases.Count > 1)
            Table(page, "Phases", ["phase", "from", "to"], run.Phases.Select(each => (string[])[T(each.Name), S(each.From), S(each.To)]));
        page.Append(CultureInfo.InvariantCulture, $"""
            <h2>Run it again</h2><pre>{T(run.Command)}</pre>
            <table><tr><th>nodes</th><td>{T(run.Nodes.Count > 0 ? string.Join(", ", run.Nodes) : "none (one process)")}</td></tr><tr><th>world</th><td>{T(run.World)}</td></tr>
            <tr><th>seed</th><td>{run.Seed}</td></tr><tr><th>began</th><td>{run.Began:u}</td></tr>
            {string.Concat(run.Settings.Select(each => $"<tr><th>setting</th><td><code>{T(each)}</code></td></tr>"))}</table>
            <p>"Held" means that this run found no violation. It does not prove that none exists.</p></main>
            """);
        return PlayerPage.Of($"{run.Experiment}: {word}", page.ToString(), Playback.Of(run, histories));
    }

    /// <summary>Renders each model as a coloured link to its details.</summary>
    private static string Promised(CheckedHistory history) => $"<p>{T(history.Store)}: " + string.Join(" ", Cells(history).Select(each =>
        $"<a class=\"{Word(each.Value.Verdict)}\" href=\"#{T(history.Store)}-{T(each.Key)}\">{T(each.Key)}&nbsp;{(each.Value.Verdict switch { Verdict.Held => "&#10003;", Verdict.Violated => "&#10007;", _ => "?" })}</a>")) + "</p>";

    private static Dictionary<string, ModelCell> Cells(CheckedHistory history)
    {
        var cells = history.Judges is null
            ? new Dictionary<string, ModelCell>(ConsistencyMap.Cells(history.Verdicts), StringComparer.Ordinal)
            : new Dictionary<string, ModelCell>(StringComparer.Ordinal);
        foreach (var (model, judged) in history.Verdicts)
            cells.TryAdd(model, new ModelCell(judged.Verdict, judged.Sentence, IsImplied: false));
        return cells;
    }

    private static string Word(Verdict verdict) => verdict.ToString().ToLowerInvariant();

    private static void Append(StringBuilder page, RunRecord run, CheckedHistory history)
    {
        page.Append(CultureInfo.InvariantCulture, $"""
            <h2>{T(history.Store)}</h2>
            <p>{N(DrawnOperation.Of(history.Events).Count)} operations of {N(history.Clients)} clients. {Again(history)}</p>
            {(history.Judges is null ? $"<div class=\"drawing\">{ConsistencyMap.Draw(history)}</div>" : "")}
            <table><tr><th>model</th><th>verdict</th><th>guarantee, reason and counterexample</th></tr>

            """);
        foreach (var (model, cell) in Cells(history))
        {
            var word = Word(cell.Verdict);
            var witness = history.Verdicts.GetValueOrDefault(model) is { Verdict: Verdict.Violated, Witness.Count: > 0 } judged
                ? $"<div class=\"drawing\">{WitnessDiagram.Draw(judged.Witness)}</div>"
                : "";
            page.Append(CultureInfo.InvariantCulture, $"""
                <tr id="{T(history.Store)}-{T(model)}"><td>{T(model)}</td><td class="{word}">{word}{(cell.IsImplied ? ", implied" : "")}</td><td><i>{T(ConsistencyMap.PromiseOf(model))}</i><br>{T(InSeconds(cell.Why))}{witness}</td></tr>

                """);
        }

        page.Append(CultureInfo.InvariantCulture, $"""
            </table><h3>Latency and rate</h3><div class="drawing" tabindex="0">{LatencyChart.Draw(history, run)}</div>
            <h3>Space-time diagram</h3><div class="drawing" tabindex="0">{SpaceTimeDiagram.Draw(history, run)}</div>

            """);
    }

    private static string Again(CheckedHistory history) => history.Judges switch
    {
        null => $"A failed cas had no effect, and a read of nil is an observation. Check it again: {Command(history, "cas-register")}",
        [] => "The check also used client state that is not in this history.",
        var judges => $"Check it again: {string.Join(", ", judges.Select(judge => Command(history, judge)))}",
    };

    private static string Command(CheckedHistory history, string judge) =>
        Installation.Current.Hint($"<code>lab.sh judge history-{T(history.Store)}.jsonl --model {T(judge)}</code>");

    private static void Table(StringBuilder page, string title, string[] heads, IEnumerable<string[]> rows)
    {
        string[][] all = [.. rows];
        if (all.Length == 0)
            return;
        page.Append(CultureInfo.InvariantCulture, $"<h2>{title}</h2><table><tr>").AppendJoin("", heads.Select(head => $"<th>{head}</th>")).Append("</tr>\n");
        foreach (var row in all)
            page.Append("<tr>").AppendJoin("", row.Select(cell => $"<td>{cell}</td>")).Append("</tr>\n");
        page.Append("</table>\n");
    }

    /// <summary>Rewrites the raw nanosecond times in a checker's message as seconds.</summary>
    internal static string InSeconds(string sentence) => Nanoseconds().Replace(sentence, time =>
        string.Create(CultureInfo.InvariantCulture, $"{long.Parse(time.ValueSpan, CultureInfo.InvariantCulture) / 1e9:0.000} s"));

    [GeneratedRegex(@"(?<=\b(called|returned|there) at )\d+(?!\.?\d)|(?<=\bfirst )\d+(?= before )", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Nanoseconds();

    private static string T(string text) => Svg.Text(text);

    private static string S(double seconds) => string.Create(CultureInfo.InvariantCulture, $"{seconds:0.00} s");

    private static string N(int number) => number.ToString(CultureInfo.InvariantCulture);
}
