using ActorDist.Verification.Histories;
using ActorDist.Verification.Models.CasRegister;

namespace ActorDist.Harness.Runs;

/// <summary>Flags stale reads of one store as they happen, for display. Verdicts come from the checkers. Not thread-safe.</summary>
internal sealed class StaleReads
{
    private const int KeptWrites = 256;

    private readonly Dictionary<string, Queue<SeenOperation>> _writes = new(StringComparer.Ordinal);

    /// <summary>Takes a finished operation. True if it read a value that an acknowledged write had replaced before the read began.</summary>
    public bool Take(SeenOperation operation)
    {
        if (operation.Outcome != OperationOutcome.Ok || operation.Input.Function == CasRegisterFunction.Cas)
            return false;
        if (!_writes.TryGetValue(operation.Key, out var writes))
            _writes.Add(operation.Key, writes = new Queue<SeenOperation>());
        if (operation.Input.Function == CasRegisterFunction.Write)
        {
            writes.Enqueue(operation);
            if (writes.Count > KeptWrites)
                writes.Dequeue();
            return false;
        }

        var written = operation.Output.Value is { } value ? writes.LastOrDefault(write => write.Input.Value == value)?.Ended : long.MinValue;
        return writes.Any(write => write.Began > written && write.Ended < operation.Began);
    }
}
