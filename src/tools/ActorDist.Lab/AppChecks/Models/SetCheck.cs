using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Models;
using ActorDist.Verification.Models.ValueSet;
using ActorDist.Verification.Workloads.Sets;
using SetOperation = ActorDist.Verification.Histories.Operation<
    ActorDist.Verification.Models.ValueSet.SetInput,
    ActorDist.Verification.Models.ValueSequence>;

namespace ActorDist.Lab.AppChecks.Models;

/// <summary>Each write adds a value. <see cref="SetFullJudge"/> decides, and this class puts its finding into the user's terms.</summary>
/// <param name="isStrict">Whether a stale read is a violation.</param>
internal sealed class SetCheck(bool isStrict) : ICheckModel
{
    /// <summary>The checker's processes below this number are the nodes, and the others are the writes.</summary>
    private const int FirstWriter = 1000;

    public string Claim => isStrict
        ? "Each read has every acknowledged value exactly once."
        : "Each acknowledged value is there exactly once.";

    public bool MayLag => !isStrict;

    public Violation? Judge(AuditedKey key)
    {
        // A write that was under way when the audit began may have reached only some replicas. The next audit checks it.
        var open = key.Writes.Where(write => !IsSettled(write, key.Cutoff)).Select(write => write.Value).ToHashSet();
        var writes = key.Writes.Where(write => !open.Contains(write.Value)).ToList();

        // The checker requires only the last read of each process to be complete.
        var history = writes.Select(ToOperation)
            .Concat(key.EarlierReads.Select(read => ToOperation(read, process: 0, open)))
            .Concat(key.FinalReads.Select((read, node) => ToOperation(read, node, open)));
        var result = new SetFullJudge(isStrict).Judge([.. history]);
        if (result.Judgement is not { Verdict: Verdict.Violated, Witness: [var first, ..] witness })
            return null;

        var reads = key.Reads.Where(read => AuditedKey.Ticks(read.From) == witness[^1].Call).ToList();
        return result.Judgement.Anomaly switch
        {
            "duplicate" => Repeated(key, writes),
            "unexpected" => Misplaced(key, reads[0]),
            "stale" => Stale(key, writes[first.Process - FirstWriter], reads),
            _ => Lost(key, writes[first.Process - FirstWriter], reads) with { Count = result.Lost },
        };
    }

    private static bool IsSettled(CheckedWrite write, double cutoff) =>
        write.WasAcknowledgedBefore(cutoff) || (write is { IsClosed: true, Acknowledgement: null } && write.From < cutoff);

    private static SetOperation ToOperation(CheckedWrite write, int index)
    {
        var added = new SetOperation(
            "", FirstWriter + index, SetInput.Add(write.Value), ValueSequence.Empty, AuditedKey.Ticks(write.From), 0, OperationOutcome.Ok);
        return write.Acknowledgement is { } reply ? added with { Return = AuditedKey.Ticks(reply.To) } : added.AsUnknown();
    }

    private static SetOperation ToOperation(CheckedRead read, int process, HashSet<long> open)
    {
        var values = ValueSequence.Of([.. read.Values.Where(value => !open.Contains(value)).Order()]);
        return new SetOperation(
            "", process, SetInput.Read(), values, AuditedKey.Ticks(read.From), AuditedKey.Ticks(read.To), OperationOutcome.Ok);
    }

    private static Violation Repeated(AuditedKey key, List<CheckedWrite> writes)
    {
        var byValue = writes.ToDictionary(write => write.Value);
        var repeats = key.Reads
            .SelectMany(read => read.Values.CountBy(value => value).Select(count => (Read: read, count.Key, Times: count.Value)))
            .Where(each => each.Times > 1 && byValue.ContainsKey(each.Key))
            .DistinctBy(each => each.Key)
            .ToList();
        if (repeats is not [var first, ..])
            return Misplaced(key, key.Reads.First(read => read.Values.Any(value => !byValue.ContainsKey(value))));

        var write = byValue[first.Key];
        return new Violation(
            ViolationKind.Repeated,
            $"A write was applied more than once: {key.Route} has {write.Label} {first.Times} times.",
            [.. Story.Of(write), Story.Of(first.Read, key.Route, $"with {write.Label} {first.Times} times")])
        {
            Count = repeats.Count,
            Write = write,
        };
    }

    private static Violation Misplaced(AuditedKey key, CheckedRead read)
    {
        var sent = key.Writes.Where(write => write.From <= read.To).Select(write => write.Value);
        var values = string.Join(", ", read.Values.Except(sent).Take(3));
        return new Violation(
            ViolationKind.Wrong,
            $"A read has a value that was written to another key: {key.Route} has {values}.",
            [Story.Of(read, key.Route, $"with {values}")]);
    }

    private static Violation Stale(AuditedKey key, CheckedWrite write, List<CheckedRead> reads) =>
        Lost(key, write, reads) with
        {
            Kind = ViolationKind.Stale,
            Sentence = $"A read was stale: {key.Route} lacked {write.Label}, although that had been written before.",
        };

    private static Violation Lost(AuditedKey key, CheckedWrite write, List<CheckedRead> reads)
    {
        var miss = reads.First(read => !read.Values.Contains(write.Value));
        var steps = Story.Of(write).Where(step => step.Seconds <= miss.From).ToList();
        var isAcknowledged = write.WasAcknowledgedBefore(miss.From);
        var shown = key.Reads.Where(read => read.To < miss.From && read.Values.Contains(write.Value)).MaxBy(read => read.To);
        if (shown is not null)
            steps.Add(Story.Of(shown, key.Route, $"with {write.Label}"));
        steps.Add(Story.Of(miss, key.Route, $"without {write.Label}"));

        var subject = isAcknowledged ? "An acknowledged write" : "A write that a read had shown";
        return new Violation(ViolationKind.Lost, $"{subject} is lost: {key.Route} lacks {write.Label}.", steps)
        {
            Write = write,
            WellAt = shown?.To,
        };
    }
}
