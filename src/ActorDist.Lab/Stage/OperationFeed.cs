using ActorDist.Lab.Runs;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Models.CasRegister;

namespace ActorDist.Lab.Stage;

/// <summary>What clients were told lately, as the page draws it, each under a number of its own. Thread-safe.</summary>
internal sealed class OperationFeed
{
    /// <summary>More than come between two looks of a page.</summary>
    private const int Kept = 4000;

    private readonly Lock _lock = new();
    private readonly Queue<OperationRow> _rows = new();
    private readonly List<string> _stores = [];
    private long _last;

    /// <summary>Forgets the stores: what comes is about others.</summary>
    public void Begin()
    {
        lock (_lock)
            _stores.Clear();
    }

    /// <summary>Takes an operation that has ended.</summary>
    public void Take(SeenOperation operation)
    {
        lock (_lock)
        {
            if (!_stores.Contains(operation.Store, StringComparer.Ordinal))
                _stores.Add(operation.Store);
            var isRead = operation.Input.Function == CasRegisterFunction.Read;
            _rows.Enqueue(new OperationRow(
                ++_last,
                // The page has two strips: the first store that is asked agrees, the second does not.
                _stores.IndexOf(operation.Store) == 0 ? "registers" : "quorum",
                operation.Node,
                isRead ? "read" : "write",
                operation.Outcome switch { OperationOutcome.Ok => "ok", OperationOutcome.Failed => "refused", _ => "unknown" },
                DateTimeOffset.UtcNow.ToUnixTimeMilliseconds(),
                operation.IsStale));
            if (_rows.Count > Kept)
                _rows.Dequeue();
        }
    }

    /// <summary>The operations after one, and the number of the last.</summary>
    public (long Last, IReadOnlyList<OperationRow> Rows) After(long number)
    {
        lock (_lock)
            return (_last, [.. _rows.Where(row => row.Number > number)]);
    }
}

/// <summary>An operation as the page draws it.</summary>
/// <param name="Number">Its number; the page asks for those after the last that it has.</param>
/// <param name="Store">registers or quorum.</param>
/// <param name="Node">The node that was asked.</param>
/// <param name="Kind">read or write.</param>
/// <param name="Outcome">ok, refused or unknown.</param>
/// <param name="At">When it ended, in Unix milliseconds.</param>
/// <param name="Missed">Whether a read did not see a write that was acknowledged before it began.</param>
internal sealed record OperationRow(long Number, string Store, string Node, string Kind, string Outcome, long At, bool Missed);
