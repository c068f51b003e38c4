using ActorDist.Verification.Histories;
using Operation = ActorDist.Verification.Histories.Operation<
    ActorDist.Verification.Transactions.Transaction,
    ActorDist.Verification.Transactions.Transaction>;

namespace ActorDist.Verification.Transactions;

/// <summary>
/// Histories whose replies carry no versions. A transaction that reads a key and then writes it orders the two values (Elle's wfr-keys).
/// <see cref="UnorderedWrites"/> decides the rest.
/// </summary>
internal sealed partial class RegisterHistory
{
    /// <summary>Analyzes a history. Returns null and a reason if it is unsupported, as with a duplicate write.</summary>
    public static TransactionHistory? TryReadUnversioned(IEnumerable<Operation> operations, out string whyNot)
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

        foreach (var (key, reads) in registers._reads)
            registers.Infer(key, reads);
        registers._history.Connect([.. registers._writes.Keys.Select(registers.Unordered)]);
        return registers._history;
    }

    private ObjectVersions Unordered(string key)
    {
        var order = new ObjectVersions(key);
        order.Anywhere.AddRange(_writes.LastOf(key).Where(version => _history.DidHappen(version.Writer)));
        foreach (var read in _reads.GetValueOrDefault(key) ?? [])
        {
            if (read.Value is not { } value)
                order.Reads.Add(new ObjectVersions.Observation(read.Reader, read.Step, 0));
            else if (_writes.Find(key, value) is { } write)
                order.UnplacedReads.Add(new KeyRead(read.Reader, read.Step, write.Writer));
        }

        return order;
    }

    private void Infer(string key, List<Read> reads)
    {
        var installed = _writes.LastOf(key).Where(version => _history.DidHappen(version.Writer)).ToDictionary(version => version.Writer);
        var followers = reads.Where(read => read.Value is not null && installed.TryGetValue(read.Reader, out var own) && read.Step < own.Step)
            .ToLookup(read => read.Value!.Value, read => installed[read.Reader]);
        foreach (var read in reads)
        {
            if (read.Value is not { } seen || _writes.Find(key, seen) is not { Writer: var writer } || _history.DidFail(writer))
                continue;
            _history.Add(writer, read.Reader, Dependency.WriteRead, new Dependency.Evidence(key, null, seen, read.Reader));
            foreach (var later in followers[seen])
            {
                _history.Add(writer, later.Writer, Dependency.WriteWrite, new Dependency.Evidence(key, seen, later.Value, later.Writer));
                _history.Add(read.Reader, later.Writer, Dependency.ReadWrite, new Dependency.Evidence(key, null, later.Value, read.Reader));
            }
        }

        foreach (var same in reads.Where(read => installed.TryGetValue(read.Reader, out var own) && read.Step < own.Step)
            .GroupBy(read => read.Value).Select(group => group.Select(read => read.Reader).Distinct().ToArray()).Where(group => group.Length > 1).Take(1))
        {
            _history.Note("lost-update", same, $"{same.Length} transactions wrote to {key} after seeing the same version of it");
        }
    }
}
