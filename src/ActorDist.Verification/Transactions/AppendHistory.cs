using System.Runtime.InteropServices;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Models;
using Operation = ActorDist.Verification.Histories.Operation<
    ActorDist.Verification.Transactions.Transaction,
    ActorDist.Verification.Transactions.Transaction>;

namespace ActorDist.Verification.Transactions;

/// <summary>
/// Infers dependencies from list appends and reads (Kingsbury and Alvaro, "Elle", VLDB 2020, section 4). Each element identifies the
/// transaction that appended it, and each read reveals the order of the appends.
/// </summary>
internal sealed class AppendHistory
{
    private readonly TransactionHistory _history;
    private readonly WriteIndex _appends = new();
    private readonly Dictionary<string, List<Read>> _reads = new(StringComparer.Ordinal);

    private AppendHistory(IEnumerable<Operation> operations) => _history = new TransactionHistory(operations, "appended", "appended");

    /// <summary>Analyzes a history. Returns null and a reason if it is unsupported, as with a duplicate append.</summary>
    public static TransactionHistory? TryRead(IEnumerable<Operation> operations, out string whyNot)
    {
        var lists = new AppendHistory(operations);
        whyNot = lists._appends.Fill(lists._history, MicroFunction.Append) ?? "";
        if (whyNot.Length > 0)
            return null;
        for (var index = 0; index < lists._history.Operations.Length; index++)
        {
            if (lists._history.Operations[index].Outcome == OperationOutcome.Ok)
                lists.CheckSteps(index);
        }

        lists._history.Connect([.. lists._appends.Keys.Union(lists._reads.Keys, StringComparer.Ordinal).Select(lists.Order)]);
        return lists._history;
    }

    /// <summary>Records a transaction's reads and checks them against its own earlier steps.</summary>
    private void CheckSteps(int index)
    {
        var lists = new Dictionary<string, SeenList>(StringComparer.Ordinal);
        var steps = _history.Operations[index].Output;
        for (var step = 0; step < steps.Count; step++)
        {
            var (function, key, value, found) = steps[step];
            ref var before = ref CollectionsMarshal.GetValueRefOrAddDefault(lists, key, out _);
            before ??= new SeenList();
            if (function == MicroFunction.Append)
            {
                before.Own.Add(value!.Value);
                continue;
            }

            _history.Reads++;
            long[] list = [.. found ?? ValueSequence.Empty];
            var others = list.AsSpan();
            var endsInOwn = others.EndsWith(CollectionsMarshal.AsSpan(before.Own));
            if (endsInOwn)
                others = others[..^before.Own.Count];
            if (!endsInOwn || (before.Others is { } known && !others.SequenceEqual(known)))
                _history.Note(
                    "internal", [index], $"list {key} = {ValueSequence.Of(list)} contradicts the transaction's own earlier steps");
            before.Others = others.ToArray();
            CheckElements(index, step, key, list);
            _appends.CheckLast(_history, index, key, others);
            ref var reads = ref CollectionsMarshal.GetValueRefOrAddDefault(_reads, key, out _);
            (reads ??= []).Add(new Read(index, step, list, before.Others));
        }
    }

    private void CheckElements(int reader, int step, string key, long[] list)
    {
        foreach (var value in list)
            _appends.CheckSeen(_history, reader, step, key, value);
        if (list.Distinct().Count() < list.Length)
        {
            var twice = list.GroupBy(value => value).First(group => group.Count() > 1).Key;
            _history.Note("duplicate-elements", [reader], $"{twice} was appended to {key} once and appears twice");
        }
    }

    /// <summary>
    /// Infers a list's version order from its longest read. If another read is not a prefix of that one, only their common prefix is used.
    /// Appends that were not read come afterwards.
    /// </summary>
    private ObjectVersions Order(string key)
    {
        var reads = _reads.GetValueOrDefault(key) ?? [];
        var longest = reads.Count == 0 ? default : reads.MaxBy(read => read.List.Length);
        var agreed = longest.List?.Length ?? 0;
        foreach (var read in reads)
        {
            var common = longest.List.AsSpan().CommonPrefixLength(read.List);
            if (common < read.List.Length)
            {
                agreed = Math.Min(agreed, common);
                _history.Note(
                    "incompatible-order", [read.Reader, longest.Reader],
                    $"{key} was read as {ValueSequence.Of(read.List)} and as {ValueSequence.Of(longest.List)}, and neither is a prefix of "
                    + "the other");
            }
        }

        ObjectVersions.Version[] seen = [.. (longest.List ?? []).Take(agreed).Distinct().Select(value => _appends.Find(key, value)).OfType<ObjectVersions.Version>()];
        CheckDirtyUpdate(key, seen);
        var order = new ObjectVersions(key) { Observer = reads.Count > 0 ? longest.Reader : null };
        order.Versions.AddRange(seen.Where(version => !_history.DidFail(version.Writer)));
        order.Unseen.AddRange(_appends.Of(key).Except(seen).Where(version => _history.DidHappen(version.Writer)));
        CheckOwnOrder(order);
        var placeOf = order.Versions.Select((version, index) => (version.Value, Place: index + 1)).ToDictionary();
        foreach (var read in reads)
        {
            // A read with duplicate elements is corrupt and matches no version.
            if (read.List.Length <= agreed && read.List.Distinct().Count() == read.List.Length)
                order.Reads.Add(new ObjectVersions.Observation(read.Reader, read.Step, PlaceOf(read.Others)));
        }

        return order;

        int PlaceOf(long[] list) => Array.FindLast(Array.ConvertAll(list, value => placeOf.GetValueOrDefault(value)), place => place > 0);
    }

    /// <summary>Checks that each transaction's elements appear in the order in which it appended them.</summary>
    private void CheckOwnOrder(ObjectVersions order)
    {
        var last = new Dictionary<int, ObjectVersions.Version>();
        foreach (var version in order.Versions.Concat(order.Unseen))
        {
            if (last.TryGetValue(version.Writer, out var before) && before.Step > version.Step)
            {
                _history.Note(
                    "incompatible-order", [version.Writer, order.Observer!.Value],
                    $"{before.Value} appears in {order.Key} without {version.Value} before it, although the same transaction appended that "
                    + "first");
            }

            last[version.Writer] = version;
        }
    }

    private void CheckDirtyUpdate(string key, ObjectVersions.Version[] seen)
    {
        var aborted = Array.FindIndex(seen, version => _history.DidFail(version.Writer));
        if (aborted < 0)
            return;
        var over = Array.FindIndex(
            seen, aborted, version => _history.Operations[version.Writer].Outcome == OperationOutcome.Ok);
        if (over < 0)
            return;
        _history.Note(
            "dirty-update", [seen[aborted].Writer, seen[over].Writer],
            $"{seen[over].Value} was appended to {key} after {seen[aborted].Value}, whose transaction certainly failed");
    }

    /// <summary>One transaction's view of a list.</summary>
    private sealed class SeenList
    {
        /// <summary>The elements from other transactions, or null before the first read.</summary>
        public long[]? Others { get; set; }

        /// <summary>The transaction's own appends.</summary>
        public List<long> Own { get; } = [];
    }

    [StructLayout(LayoutKind.Auto)]
    private readonly record struct Read(int Reader, int Step, long[] List, long[] Others);
}
