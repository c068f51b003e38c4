using System.Runtime.InteropServices;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Models;
using Operation = ActorDist.Verification.Histories.Operation<
    ActorDist.Verification.Transactions.Transaction,
    ActorDist.Verification.Transactions.Transaction>;

namespace ActorDist.Verification.Transactions;

/// <summary>
/// What a history of appends and reads of lists tells (Kingsbury and Alvaro, "Elle", VLDB 2020, section 4): every element names the
/// transaction that appended it, and a list that was read is the order in which its elements were appended.
/// </summary>
internal sealed class AppendHistory
{
    private readonly TransactionHistory _history;
    private readonly WriteIndex _appends = new();
    private readonly Dictionary<string, List<Read>> _reads = new(StringComparer.Ordinal);

    private AppendHistory(IEnumerable<Operation> operations) => _history = new TransactionHistory(operations, "appended", "appended");

    /// <summary>Reads a history; null with the reason where an element was appended twice.</summary>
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

    /// <summary>Reads what a transaction saw, and whether its own steps leave room for it.</summary>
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
    /// The longest read is the order of a list; every other must be a beginning of it, and where one is not, the order is known only as far
    /// as they agree. All other appends went after that.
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
            // A list with an element twice is damaged: which version it is cannot be told.
            if (read.List.Length <= agreed && read.List.Distinct().Count() == read.List.Length)
                order.Reads.Add(new ObjectVersions.Observation(read.Reader, read.Step, PlaceOf(read.Others)));
        }

        return order;

        int PlaceOf(long[] list) => Array.FindLast(Array.ConvertAll(list, value => placeOf.GetValueOrDefault(value)), place => place > 0);
    }

    /// <summary>The elements of one transaction stand in the order in which it appended them.</summary>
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

    /// <summary>What a transaction knows of a list.</summary>
    private sealed class SeenList
    {
        /// <summary>What others had appended; null before the first read.</summary>
        public long[]? Others { get; set; }

        /// <summary>What it appended itself.</summary>
        public List<long> Own { get; } = [];
    }

    [StructLayout(LayoutKind.Auto)]
    private readonly record struct Read(int Reader, int Step, long[] List, long[] Others);
}
