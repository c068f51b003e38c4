using ActorDist.Harness.Runs;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Models.CasRegister;

namespace ActorDist.Course.Tour;

/// <summary>A numbered buffer of recent client operations for the dashboard. Thread-safe.</summary>
internal sealed class OperationFeed
{
    /// <summary>The buffer size. It exceeds the number of operations expected between two dashboard polls.</summary>
    private const int Kept = 4000;

    private readonly Lock _lock = new();
    private readonly Queue<OperationRow> _rows = new();
    private readonly List<string> _stores = [];
    private long _last;

    /// <summary>Resets the known stores for a new run.</summary>
    public void Begin()
    {
        lock (_lock)
            _stores.Clear();
    }

    /// <summary>Adds a completed operation.</summary>
    public void Take(SeenOperation operation)
    {
        lock (_lock)
        {
            if (!_stores.Contains(operation.Store, StringComparer.Ordinal))
                _stores.Add(operation.Store);
            var isRead = operation.Input.Function == CasRegisterFunction.Read;
            _rows.Enqueue(new OperationRow(
                ++_last,
                // The dashboard has two strips. Stores with other names take them in order of appearance.
                operation.Store is "registers" or "quorum" ? operation.Store : _stores.IndexOf(operation.Store) == 0 ? "registers" : "quorum",
                operation.Node,
                isRead ? "read" : "write",
                operation.Outcome switch { OperationOutcome.Ok => "ok", OperationOutcome.Failed => "refused", _ => "unknown" },
                DateTimeOffset.UtcNow.ToUnixTimeMilliseconds(),
                operation.IsStale));
            if (_rows.Count > Kept)
                _rows.Dequeue();
        }
    }

    /// <summary>Returns the latest sequence number and the operations after the given one.</summary>
    public (long Last, IReadOnlyList<OperationRow> Rows) After(long number)
    {
        lock (_lock)
            return (_last, [.. _rows.Where(row => row.Number > number)]);
    }
}

/// <summary>An operation as the dashboard draws it.</summary>
/// <param name="Number">The sequence number, used as the polling cursor.</param>
/// <param name="Store">registers or quorum.</param>
/// <param name="Node">The node that was asked.</param>
/// <param name="Kind">read or write.</param>
/// <param name="Outcome">ok, refused or unknown.</param>
/// <param name="At">When it ended, in Unix milliseconds.</param>
/// <param name="Missed">Whether a read did not see a write that was acknowledged before it began.</param>
internal sealed record OperationRow(long Number, string Store, string Node, string Kind, string Outcome, long At, bool Missed);
