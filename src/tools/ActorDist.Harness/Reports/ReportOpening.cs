using System.Globalization;
using ActorDist.Harness.Runs;
using ActorDist.Harness.Verdicts;

namespace ActorDist.Harness.Reports;

/// <summary>The start of a report: the claim, what happened, and why the claim held or failed.</summary>
internal static class ReportOpening
{
    public static string Of(RunRecord run)
    {
        // The reason of an unknown verdict may end with a node's log.
        var lines = ReportPage.InSeconds(run.Reason ?? run.Summary ?? Measurements(run)).Split('\n', 2, StringSplitOptions.TrimEntries);
        var details = lines is [_, var rest] ? $"<details><summary>Details</summary><pre>{Svg.Text(rest)}</pre></details>" : "";
        var steps = run.Story.Select(step => $"<tr><td>{step.Seconds:0.000}&nbsp;s</td><td>{Svg.Text(step.Detail)}</td></tr>");
        var story = run.Story.Count == 0 ? "" : $"<table class=\"story\">{string.Concat(steps)}</table>";
        var (heading, why) = Why(run);
        var reasoning = why is null ? "" : $"<dt>{heading}</dt><dd>{Svg.Text(why.TrimEnd())}</dd>";
        return $"""
            <dl class="opening"><dt>Claim</dt><dd>{Svg.Text(run.Claim)}</dd>
            <dt>What happened</dt><dd><p class="conclusion">{Svg.Text(lines[0])}</p>{story}{details}</dd>
            {reasoning}</dl>
            """;
    }

    private static string Measurements(RunRecord run)
    {
        var counts = run.Counts.Select(count => string.Create(CultureInfo.InvariantCulture, $"{count.Key}: {count.Value}"));
        return run.Counts.Count == 0 ? "No check found a violation." : $"No check found a violation. Counted {string.Join("; ", counts)}.";
    }

    private static (string Heading, string? Text) Why(RunRecord run)
    {
        var expected = run.Explanation is null ? "" : $"The claim rests on this: {run.Explanation}";
        return run.Verdict switch
        {
            Verdict.Held => ("Why it held", run.Explanation),
            Verdict.Violated => ("Why it failed", $"That observation contradicts the claim, and one counterexample is enough. {expected}"),
            _ => ("Why it is unknown", $"The run neither confirmed nor contradicted the claim. {expected}"),
        };
    }
}
