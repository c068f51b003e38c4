using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;
using ActorDist.Verification.Judgements;

namespace ActorDist.Testbed;

/// <summary>Lets a test fail by a judgement, whatever its framework.</summary>
public static partial class JudgementAssertions
{
    /// <summary>Throws where it did not hold, and where the history is too small to say so: a test that tested nothing is not green.</summary>
    /// <param name="judgement">The judgement.</param>
    /// <param name="done">What was broken meanwhile, for the message.</param>
    /// <exception cref="NotHeldException">With the impossible answer, and the few operations that cannot be explained together.</exception>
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

/// <summary>Clients were told something impossible, or too little to say so.</summary>
public sealed class NotHeldException(Judgement judgement, string message) : Exception(message)
{
    /// <summary>What a judge found.</summary>
    public Judgement Judgement => judgement;
}
