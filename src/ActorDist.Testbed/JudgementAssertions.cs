using System.Globalization;
using ActorDist.Verification.Judgements;

namespace ActorDist.Testbed;

/// <summary>Lets a test fail by a judgement, whatever its framework.</summary>
public static class JudgementAssertions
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
        var began = judgement.Witness.Select(each => each.Call).DefaultIfEmpty(0).Min();
        throw new NotHeldException(
            judgement,
            string.Join('\n', [
                $"{judgement.Property} {judgement.Verdict.ToString().ToLowerInvariant()}: {judgement.Sentence}",
                .. judgement.Witness.Select(each => string.Create(
                    CultureInfo.InvariantCulture, $"  {Ms(each.Call)} to {(each.Return is { } end ? Ms(end) : "never")}: {each.Text}")),
                .. done?.Select(what => $"  fault at {what}") ?? [],
            ]));

        string Ms(long time) => string.Create(CultureInfo.InvariantCulture, $"{(time - began) * 1000.0 / System.Diagnostics.Stopwatch.Frequency:0.0} ms");
    }
}

/// <summary>Clients were told something impossible, or too little to say so.</summary>
public sealed class NotHeldException(Judgement judgement, string message) : Exception(message)
{
    /// <summary>What a judge found.</summary>
    public Judgement Judgement => judgement;
}
