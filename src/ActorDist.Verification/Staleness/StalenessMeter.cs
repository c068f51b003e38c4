using System.Runtime.InteropServices;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.UniqueWrites;
using Operation = ActorDist.Verification.Histories.Operation<
    ActorDist.Verification.Models.CasRegister.CasRegisterInput,
    ActorDist.Verification.Models.CasRegister.CasRegisterOutput>;

namespace ActorDist.Verification.Staleness;

/// <summary>
/// Measures each read's staleness in versions and in time, in O(n log n). These are the quantities of k-atomicity and Delta-atomicity
/// (Golab, Li and Shah, PODC 2011). Both are lower bounds, because the order of concurrent writes is unknown.
/// </summary>
/// <param name="initial">The initial value, null for none.</param>
internal sealed class StalenessMeter(long? initial = null)
{
    private const string Property = "fresh-reads";

    /// <summary>Measures a history of registers whose writes are unique.</summary>
    public StalenessResult Measure(IReadOnlyList<Operation> operations)
    {
        ArgumentNullException.ThrowIfNull(operations);
        if (!UniqueWriteHistory.TryRead(Property, operations, initial, out var history, out var judgement))
            return new StalenessResult(judgement!, []);
        var staleness = new ReadStaleness?[history.Operations.Length];
        foreach (var key in Enumerable.Range(0, history.Operations.Length)
            .GroupBy(each => history.Operations[each].Key, StringComparer.Ordinal))
        {
            MeasureKey(history, [.. key], staleness);
        }

        var stalest = -1;
        for (var index = 0; index < staleness.Length; index++)
        {
            if (staleness[index] is { Versions: > 0 } found && (stalest < 0 || found.Age > staleness[stalest]!.Value.Age))
                stalest = index;
        }

        ReadStaleness[] reads = [.. staleness.Where(each => each is not null).Select(each => each!.Value)];
        if (stalest >= 0)
        {
            var worst = staleness[stalest]!.Value;
            judgement = Judgement.Violated(
                Property,
                "stale-read",
                $"{history.Accuse(stalest)}, which had been replaced at least {worst.Versions} times, first {worst.Age} before the call; "
                + $"{reads.Count(read => read.Versions > 0)} of {reads.Length} reads were stale.",
                history.Witness([stalest, history.Sources[stalest], .. Overwrite(history, stalest, worst.Age)]),
                history.Size);
        }
        else
        {
            judgement = reads.Length == 0
                ? Judgement.Undecided(Property, UnknownReason.NothingTested, "Undecided: no read was answered.", history.Size)
                : Judgement.Held(Property, $"None of {reads.Length} reads was stale.", history.Size);
        }

        return new StalenessResult(judgement, reads);
    }

    /// <summary>The write that first replaced a stale read's value, and the read that showed it if that returned before the write did.</summary>
    private static IEnumerable<int> Overwrite(UniqueWriteHistory history, int read, long age)
    {
        var all = history.Operations;
        var ended = Enumerable.Range(0, all.Length).Where(each => all[each].Outcome == OperationOutcome.Ok
            && all[each].Return == all[read].Call - age && string.Equals(all[each].Key, all[read].Key, StringComparison.Ordinal));
        return ended.SelectMany(each => (int[])[each, history.IsRead(each) ? history.Sources[each] : each]);
    }

    private static void MeasureKey(UniqueWriteHistory history, int[] operations, ReadStaleness?[] staleness)
    {
        var all = history.Operations;
        var writes = operations.Where(each => !history.IsRead(each)).ToArray();
        var calls = Array.ConvertAll(writes, write => all[write].Call);

        // A write has certainly taken effect once it or a read of its value has returned. The read also covers unanswered writes.
        var done = writes.ToDictionary(write => write, write => all[write].Outcome == OperationOutcome.Ok ? all[write].Return : long.MaxValue);
        foreach (var read in operations.Where(each => history.IsRead(each) && history.Sources[each] != UniqueWriteHistory.Initial))
            done[history.Sources[read]] = Math.Min(done[history.Sources[read]], all[read].Return);
        var byReturn = Enumerable.Range(0, writes.Length).OrderBy(place => done[writes[place]]).ToArray();

        // Suffix minimum of the completion times, over the writes in call order.
        var earliest = new long[writes.Length + 1];
        earliest[^1] = long.MaxValue;
        for (var place = writes.Length - 1; place >= 0; place--)
            earliest[place] = Math.Min(earliest[place + 1], done[writes[place]]);
        var returned = new int[writes.Length + 1];
        var next = 0;
        foreach (var read in operations.Where(history.IsRead))
        {
            for (; next < byReturn.Length && done[writes[byReturn[next]]] < all[read].Call; next++)
                Count(byReturn[next]);
            var source = history.Sources[read];
            var after = FirstAfter(calls, source == UniqueWriteHistory.Initial ? long.MinValue : done[source]);
            var versions = next - Before(after);
            staleness[read] = new ReadStaleness(
                all[read].Process, all[read].Call, versions > 0 ? versions : 0, versions > 0 ? all[read].Call - earliest[after] : 0);
        }

        // A Fenwick tree over the writes in call order, which counts the completed writes in a prefix.
        void Count(int place)
        {
            for (var node = place + 1; node < returned.Length; node += node & -node)
                returned[node]++;
        }

        int Before(int places)
        {
            var sum = 0;
            for (var node = places; node > 0; node -= node & -node)
                sum += returned[node];
            return sum;
        }
    }

    private static int FirstAfter(long[] calls, long time)
    {
        var low = 0;
        var high = calls.Length;
        while (low < high)
        {
            var middle = (low + high) / 2;
            if (calls[middle] > time)
                high = middle;
            else
                low = middle + 1;
        }

        return low;
    }
}

/// <summary>A lower bound on one read's staleness.</summary>
/// <param name="Process">The reading process.</param>
/// <param name="Call">The read's call time. Together with the process, it identifies the read.</param>
/// <param name="Versions">Writes that started after the returned value was written and completed before the read started.</param>
/// <param name="Age">Time from the first such completion to the read's call, in the history's unit. 0 for a fresh read.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct ReadStaleness(int Process, long Call, int Versions, long Age);

/// <summary>The staleness of a history's reads.</summary>
/// <param name="Judgement">Held if no read was stale.</param>
/// <param name="Reads">The staleness of each read, in call order.</param>
internal sealed record StalenessResult(Judgement Judgement, IReadOnlyList<ReadStaleness> Reads)
{
    /// <summary>Reads that were stale.</summary>
    public int Stale => Reads.Count(read => read.Versions > 0);

    /// <summary>A quantile of the reads' ages.</summary>
    /// <param name="part">0.5 for the median.</param>
    public long AgeAt(double part)
    {
        if (Reads.Count == 0)
            return 0;
        var ages = Reads.Select(read => read.Age).Order().ToArray();
        return ages[Math.Clamp((int)Math.Ceiling(part * ages.Length) - 1, 0, ages.Length - 1)];
    }
}
