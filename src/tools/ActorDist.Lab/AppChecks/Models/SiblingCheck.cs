namespace ActorDist.Lab.AppChecks.Models;

/// <summary>
/// A write replaces the values that its client had read, and concurrent values stay side by side, as in Dynamo. The check knows what each
/// client had read, so it does not trust the application's clocks.
/// </summary>
internal sealed class SiblingCheck : ICheckModel
{
    public string Claim => "A write replaces the values that its client had read, and no others.";

    public bool MayLag => false;

    public Violation? Judge(AuditedKey key)
    {
        // A write comes after those that it has read, so their own sets are complete by then.
        var replaced = new Dictionary<long, HashSet<long>>();
        foreach (var write in key.Writes)
            replaced[write.Value] = [.. write.Replaces, .. write.Replaces.SelectMany(value => replaced.GetValueOrDefault(value) ?? [])];

        return key.Reads.OrderBy(read => read.To).Select(read => Check(key, read, replaced)).FirstOrDefault(found => found is not null);
    }

    private static string Show(IReadOnlyList<long> values) => values.Count == 0 ? "nothing" : string.Join(" and ", values);

    private static Violation? Check(AuditedKey key, CheckedRead read, Dictionary<long, HashSet<long>> replaced)
    {
        if (read.Values.Any(value => !replaced.ContainsKey(value)))
            return Found(ViolationKind.Wrong, "A read has a value that was written to another key", []);
        if (read.Values.Distinct().Count() < read.Values.Count)
            return Found(ViolationKind.Repeated, "A read has a value twice", []);

        foreach (var write in key.Writes.Reverse())
        {
            var isAcknowledged = write.WasAcknowledgedBefore(read.From);
            var isReturned = read.Values.Contains(write.Value);
            var isReplaced = read.Values.Any(value => replaced[value].Contains(write.Value));
            if (isAcknowledged && !isReturned && !isReplaced)
                return Found(ViolationKind.Lost, $"An acknowledged write is lost: no returned write had seen {write.Label}", [write.Value]);

            if ((isAcknowledged || isReturned) && read.Values.Where(replaced[write.Value].Contains).ToList() is [var old, ..])
                return Found(ViolationKind.Stale, $"A replaced value is still there: {write.Label} has replaced {old}", [old, write.Value]);
        }

        return null;

        Violation Found(ViolationKind kind, string finding, long[] culprits)
        {
            var writes = key.Writes.Where(write => culprits.Contains(write.Value) || (kind == ViolationKind.Lost && IsShown(write)));
            var steps = writes.SelectMany(write => Story.Of(write).Take(1).Select(step => step with
            {
                Detail = $"{step.Detail}, whose client had read {Show(write.Replaces)}",
            }));
            return new Violation(
                kind, $"{finding}. {key.Route} returned {Show(read.Values)}.",
                [.. steps, Story.Of(read, key.Route, $"with {Show(read.Values)}")])
            {
                Write = writes.FirstOrDefault(write => culprits.Contains(write.Value)),
                OtherWrite = writes.LastOrDefault(write => write.Value != culprits[0]),
            };
        }

        bool IsShown(CheckedWrite write) => read.Values.Contains(write.Value);
    }
}
