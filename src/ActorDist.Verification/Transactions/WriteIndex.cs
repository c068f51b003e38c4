using System.Runtime.InteropServices;
using ActorDist.Verification.Histories;

namespace ActorDist.Verification.Transactions;

/// <summary>Which transaction wrote a value: every value is written once for its object, so a value that was seen names its writer.</summary>
internal sealed class WriteIndex
{
    private readonly Dictionary<string, Dictionary<long, Write>> _writes = new(StringComparer.Ordinal);

    /// <summary>The objects that were written.</summary>
    public IEnumerable<string> Keys => _writes.Keys;

    /// <summary>Indexes all writes of one kind. Returns the reason if the history is unsupported, otherwise null.</summary>
    public string? Fill(TransactionHistory history, MicroFunction kind)
    {
        var isList = kind == MicroFunction.Append;
        var (name, other) = isList ? ("appended", "a write") : ("written", "an append");
        for (var index = 0; index < history.Operations.Length; index++)
        {
            if (history.Operations[index].Outcome == OperationOutcome.Ok
                && history.Operations[index].Output.Any(step => isList ? step is { Function: MicroFunction.Read, Value: not null } : step.List is not null))
                return $"the history mixes {name} values with a read of {(isList ? "a single value" : "a list")}";
            var last = new Dictionary<string, long>(StringComparer.Ordinal);
            var steps = history.Operations[index].Input;
            for (var step = 0; step < steps.Count; step++)
            {
                var (function, key, value, _) = steps[step];
                if (function == MicroFunction.Read)
                    continue;
                if (function != kind)
                    return $"the history mixes {name} values with {other}";
                ref var writes = ref CollectionsMarshal.GetValueRefOrAddDefault(_writes, key, out _);
                writes ??= [];
                if (!writes.TryAdd(value!.Value, new Write(index, step, FirstStep: step, IsLast: true)))
                    return $"{value} was {name} twice to \"{key}\", and this checker requires unique values";
                if (last.TryGetValue(key, out var before))
                {
                    writes[value.Value] = writes[value.Value] with { FirstStep = writes[before].FirstStep };
                    writes[before] = writes[before] with { IsLast = false };
                }

                last[key] = value.Value;
            }
        }

        return null;
    }

    /// <summary>The write of a value; null if nobody wrote it.</summary>
    public ObjectVersions.Version? Find(string key, long value) =>
        FindWrite(key, value) is { } write ? new ObjectVersions.Version(value, write.Transaction, write.Step) : null;

    /// <summary>All values that were written to an object, in the order of the transactions' calls; those of failed ones too.</summary>
    public IEnumerable<ObjectVersions.Version> Of(string key) =>
        All(key).Select(each => new ObjectVersions.Version(each.Key, each.Value.Transaction, each.Value.Step));

    /// <summary>Each transaction's last value for an object, with the step of its first write to that object.</summary>
    public IEnumerable<ObjectVersions.Version> LastOf(string key) =>
        All(key).Where(each => each.Value.IsLast).Select(each => new ObjectVersions.Version(each.Key, each.Value.Transaction, each.Value.FirstStep));

    /// <summary>Checks a read for a garbage, aborted or future value. If it is valid, marks its writer as committed.</summary>
    public void CheckSeen(TransactionHistory history, int reader, int step, string key, long value)
    {
        if (FindWrite(key, value) is not { } write)
            history.Note("garbage-read", [reader], $"no transaction wrote {value} to {key}");
        else if (history.DidFail(write.Transaction))
            history.Note("G1a", [write.Transaction, reader], $"the transaction that wrote {value} to {key} certainly failed");
        else if (write.Transaction == reader && write.Step > step)
            history.Note("future-read", [reader], $"it read {value} from {key} before its own write of that value");
        else
            history.See(write.Transaction);
    }

    /// <summary>Reports G1b if a read saw another transaction's intermediate write.</summary>
    public void CheckLast(TransactionHistory history, int reader, string key, ReadOnlySpan<long> seen)
    {
        if (seen.IsEmpty || FindWrite(key, seen[^1]) is not { IsLast: false } last || last.Transaction == reader)
            return;
        history.Note(
            "G1b", [last.Transaction, reader],
                $"it read an intermediate state: {key} ended in {seen[^1]}, and the same writer later wrote to it again");
    }

    private IEnumerable<KeyValuePair<long, Write>> All(string key) => _writes.GetValueOrDefault(key) ?? [];

    private Write? FindWrite(string key, long value) =>
        _writes.TryGetValue(key, out var writes) && writes.TryGetValue(value, out var write) ? write : null;

    [StructLayout(LayoutKind.Auto)]
    private readonly record struct Write(int Transaction, int Step, int FirstStep, bool IsLast);
}
