using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;
using ActorDist.Verification.Judgements;

namespace ActorDist.Testbed;

/// <summary>Assertions on checker results, for any test framework.</summary>
public static partial class JudgementAssertions
{
    /// <summary>Throws unless the verdict is held. An unknown verdict fails too, so a test that tested nothing does not pass.</summary>
    /// <param name="judgement">The checker's result.</param>
    /// <param name="done">The injected faults, for the error message.</param>
    /// <exception cref="NotHeldException">Describes the impossible reply and the counterexample.</exception>
    public static void MustHold(this Judgement judgement, IEnumerable<string>? done = null)
    {
        ArgumentNullException.ThrowIfNull(judgement);
        if (judgement.Verdict == Verdict.Held)
            return;
        var began = TestedCluster.Simulator?.StartTimestamp ?? judgement.Witness.Select(each => each.Call).DefaultIfEmpty(0).Min();
        var sentence = Timestamp().Replace(judgement.Sentence, found =>
            began > 0 && long.TryParse(found.Value, out var time) && time >= began && time <= Stopwatch.GetTimestamp() ? Time(time) : found.Value);
        throw new NotHeldException(
            judgement,
            string.Join('\n', [
                $"{judgement.Property} {judgement.Verdict.ToString().ToLowerInvariant()}: {sentence}",
                .. judgement.Witness.Select(each => string.Create(
                    CultureInfo.InvariantCulture, $"  {Time(each.Call)} to {(each.Return is { } end ? Time(end) : "never")}: {each.Text}")),
                .. done?.Select(what => $"  fault at {what}") ?? [],
            ]));

        string Time(long time) => string.Create(CultureInfo.InvariantCulture, $"{Stopwatch.GetElapsedTime(began, time).TotalSeconds:0.0000} s");
    }

    [GeneratedRegex(@"(?<=\b(?:at|by) )\d+\b", RegexOptions.None, 60_000)]
    private static partial Regex Timestamp();
}

/// <summary>Thrown if a check's verdict is violated or unknown.</summary>
public sealed class NotHeldException(Judgement judgement, string message) : Exception(message)
{
    /// <summary>The checker's result.</summary>
    public Judgement Judgement => judgement;
}
