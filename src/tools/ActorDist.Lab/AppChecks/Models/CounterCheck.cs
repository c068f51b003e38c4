using ActorDist.Harness.Runs;
using ActorDist.Verification.Workloads.Counters;

namespace ActorDist.Lab.AppChecks.Models;

/// <summary>Each write adds an amount. A total must be the acknowledged amounts plus any selection of the others.</summary>
/// <param name="isStrict">Whether every read is checked, and not only those of an audit.</param>
internal sealed class CounterCheck(bool isStrict) : ICheckModel
{
    public string Claim => "The total fits the acknowledged amounts.";

    public bool MayLag => !isStrict;

    public Violation? Judge(AuditedKey key)
    {
        var final = key.FinalReads.Select(read => Check(key, read, isStrict ? read.From : key.Cutoff));
        var earlier = key.EarlierReads.Where(_ => isStrict).Select(read => Check(key, read, read.From))
            .Select(found => found?.Kind == ViolationKind.Lost ? AsStale(found) : found);
        return final.Concat(earlier).FirstOrDefault(found => found is not null);
    }

    private static Violation AsStale(Violation lost) =>
        lost with { Kind = ViolationKind.Stale, Sentence = $"A read was stale:{lost.Sentence.Split(':', 2)[1]}" };

    private static Violation? Check(AuditedKey key, CheckedRead read, double cutoff)
    {
        var sent = key.Writes.Where(write => write.From <= read.To).ToLookup(write => write.WasAcknowledgedBefore(cutoff));
        var certain = sent[true].Sum(write => write.Value);
        var possible = new ReachableSums(certain);
        foreach (var write in sent[false])
            possible.Perhaps(write.Value);

        var total = read.Values[0];
        if (possible.Contains(total))
            return null;

        var finding = $"{key.Route} counts {total}, but its {sent.Sum(group => group.Count())} writes add up to {possible}.";
        var step = Story.Of(read, key.Route, $"with {total} instead of {possible}");
        if (total < certain)
        {
            var suspect = sent[true].Where(write => write.Value <= certain - total).MaxBy(write => write.Acknowledgement!.To);
            return new Violation(ViolationKind.Lost, $"An acknowledged write is lost: {finding}", [.. StepsOf(suspect), step])
            {
                Write = suspect,
            };
        }

        if (total < sent.Sum(group => group.Sum(write => write.Value)))
            return new Violation(ViolationKind.Lost, $"An acknowledged write is lost, or one was applied again: {finding}", [step]);

        var excess = total - certain;
        var repeated = new Violation(ViolationKind.Repeated, $"A write was applied more than once: {finding}", [step]);
        var suspects = key.Writes.Where(write => write.Attempts.Count > 1 && write.Value <= excess && write.From <= read.To)
            .OrderByDescending(write => write.Value == excess)
            .ThenByDescending(write => write.From)
            .Select(write => repeated with { Steps = [.. Story.Of(write), step], Write = write })
            .ToList();
        return suspects.FirstOrDefault(repeated) with { Suspects = suspects };
    }

    /// <summary>A total does not say which write is wrong, so the story shows the latest one that could be.</summary>
    private static IEnumerable<RunEvent> StepsOf(CheckedWrite? suspect) => suspect is null ? [] : Story.Of(suspect);
}
