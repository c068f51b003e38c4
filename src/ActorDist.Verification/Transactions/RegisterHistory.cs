using System.Runtime.InteropServices;
using ActorDist.Verification.Histories;
using Operation = ActorDist.Verification.Histories.Operation<
    ActorDist.Verification.Transactions.Transaction,
    ActorDist.Verification.Transactions.Transaction>;

namespace ActorDist.Verification.Transactions;

/// <summary>
/// Infers dependencies from register reads and writes. Each value identifies its writer, and the versions in replies order the writes. A
/// write without a reported version stays unordered.
/// </summary>
internal sealed partial class RegisterHistory
{
    private readonly TransactionHistory _history;
    private readonly WriteIndex _writes = new();
    private readonly Dictionary<string, List<Read>> _reads = new(StringComparer.Ordinal);
    private readonly Dictionary<string, SortedDictionary<long, ObjectVersions.Version>> _versions = new(StringComparer.Ordinal);
    private readonly Dictionary<(string Key, int Writer), long> _numbers = [];

    private RegisterHistory(IEnumerable<Operation> operations) => _history = new TransactionHistory(operations, "wrote", "written");

    /// <summary>Analyzes a history. Returns null and a reason if it is unsupported, as with a duplicate write.</summary>
    public static TransactionHistory? TryRead(IEnumerable<Operation> operations, out string whyNot)
    {
        var registers = new RegisterHistory(operations);
        whyNot = registers._writes.Fill(registers._history, MicroFunction.Write) ?? "";
        if (whyNot.Length > 0)
            return null;
        for (var index = 0; index < registers._history.Operations.Length; index++)
        {
            if (registers._history.Operations[index].Outcome == OperationOutcome.Ok)
                registers.CheckSteps(index);
        }

        registers._history.Connect(
            [.. registers._writes.Keys.Union(registers._reads.Keys, StringComparer.Ordinal).Select(registers.Order)]);
        return registers._history;
    }

    /// <summary>Records a transaction's reads and checks them against its own earlier steps.</summary>
    private void CheckSteps(int index)
    {
        var known = new Dictionary<string, long?>(StringComparer.Ordinal);
        var own = new HashSet<string>(StringComparer.Ordinal);
        var steps = _history.Operations[index].Output;
        for (var step = 0; step < steps.Count; step++)
        {
            var (function, key, value, _) = steps[step];
            if (steps[step].Version is { } version && value is not null)
                Learn(index, key, value.Value, version);
            if (function == MicroFunction.Write)
            {
                known[key] = value;
                own.Add(key);
                continue;
            }

            _history.Reads++;
            var fits = !known.TryGetValue(key, out var expected) || expected == value;
            if (!fits)
                _history.Note(
                    "internal", [index], $"the transaction's own earlier steps imply {key} = {expected?.ToString() ?? "nothing"}");
            known[key] = value;
            if (fits && own.Contains(key))
                continue;
            if (value is { } seen)
            {
                _writes.CheckSeen(_history, index, step, key, seen);
                _writes.CheckLast(_history, index, key, [seen]);
            }

            ref var reads = ref CollectionsMarshal.GetValueRefOrAddDefault(_reads, key, out _);
            (reads ??= []).Add(new Read(index, step, value, steps[step].Version));
        }
    }

    /// <summary>
    /// Records the version that a reply reported for a value. A transaction creates one version per register, however often it writes.
    /// </summary>
    private void Learn(int observer, string key, long value, long number)
    {
        if (_writes.Find(key, value) is not { } write || _history.DidFail(write.Writer))
            return;
        var writer = write.Writer;
        ref var versions = ref CollectionsMarshal.GetValueRefOrAddDefault(_versions, key, out _);
        versions ??= [];
        if (versions.TryGetValue(number, out var version) && version.Writer != writer)
        {
            _history.Note(
                "incompatible-order", [version.Writer, writer, observer],
                $"version {number} of {key} was observed as both {version.Value} and {value}");
        }
        else if (!_numbers.TryAdd((key, writer), number) && _numbers[(key, writer)] != number)
        {
            _history.Note(
                "duplicate-elements", [writer, observer],
                $"{value} was written to {key} once and appears as both version {_numbers[(key, writer)]} and version {number}");
        }
        else
        {
            versions[number] = write;
        }
    }

    private ObjectVersions Order(string key)
    {
        var order = new ObjectVersions(key);
        var happened = _writes.LastOf(key).Where(version => _history.DidHappen(version.Writer)).ToLookup(version => _numbers.ContainsKey((key, version.Writer)));
        order.Versions.AddRange(happened[true].OrderBy(version => _numbers[(key, version.Writer)]));
        ObjectVersions.Version[] others = [.. happened[false]];
        if (order.Versions.Count == 0 && others.Length == 1)
            order.Versions.Add(others[0]);
        else
            (HasNoGap(order) ? order.Unseen : order.Anywhere).AddRange(others);
        var placeOf = order.Versions.Select((version, index) => (version.Writer, Place: index + 1)).ToDictionary();
        foreach (var read in _reads.GetValueOrDefault(key) ?? [])
            Place(read, order, placeOf);
        return order;
    }

    /// <summary>Whether the known versions run from 1 without gaps, so that all other writes must follow them.</summary>
    private bool HasNoGap(ObjectVersions order) =>
        order.Versions.Count > 0 && _numbers[(order.Key, order.Versions[^1].Writer)] == order.Versions.Count;

    private void Place(Read read, ObjectVersions order, Dictionary<int, int> placeOf)
    {
        if (read.Value is not { } value)
        {
            if (_versions.GetValueOrDefault(order.Key) is { Count: > 0 } versions && versions.Keys.First() <= read.Version)
                _history.Note("garbage-read", [read.Reader],
                    $"{order.Key} was read as absent at version {read.Version}, although it had been written and the workload never "
                    + "deletes");
            order.Reads.Add(new ObjectVersions.Observation(read.Reader, read.Step, 0));
        }
        else if (_writes.Find(order.Key, value) is { Writer: var writer } && !_history.DidFail(writer))
        {
            if (placeOf.TryGetValue(writer, out var place))
            {
                order.Reads.Add(new ObjectVersions.Observation(read.Reader, read.Step, place));
                return;
            }

            _history.Add(writer, read.Reader, Dependency.WriteRead, new Dependency.Evidence(order.Key, null, value, read.Reader));
            _history.Doubt = $"reads of \"{order.Key}\" carry no version, so the order of its writes is unknown";
        }
    }

    [StructLayout(LayoutKind.Auto)]
    private readonly record struct Read(int Reader, int Step, long? Value, long? Version);
}
