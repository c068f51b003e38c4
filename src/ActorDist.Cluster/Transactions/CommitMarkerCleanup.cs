using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.Transactions;

namespace ActorDist.Cluster.Transactions;

/// <summary>
/// Removes the commit markers of fully settled transactions. A removal is attached to this node's next vote on the register, or is sent
/// separately after a delay. This saves one write per transaction on busy registers.
/// </summary>
internal sealed class CommitMarkerCleanup(ConsensusClient registers, NodeDirectory directory)
{
    /// <summary>
    /// The longest delay of a removal, in milliseconds. Within it, most busy registers get another vote from this node. A crash in this
    /// window leaves markers of a few bytes each.
    /// </summary>
    private const long MaxDelayMs = 60_000;

    /// <summary>Due times are rounded to this many milliseconds, so that removals share frames and fsyncs.</summary>
    private const long RoundingMs = 250;

    private const int BatchSize = 256;
    private readonly Lock _lock = new();
    private readonly Dictionary<string, List<OpId>> _markers = new(StringComparer.Ordinal);
    private readonly Queue<(long Due, string Key, OpId Transaction)> _queue = new();
    private bool _isSweeping;

    /// <summary>Schedules the removal of a transaction's markers. It must hold no lock on any register.</summary>
    public void Add(TransactionLock transaction)
    {
        // In a large cluster, remove markers at once. Each node leaves one or two on a hot register, which can hold only a few.
        var mayDelay = directory.Nodes.Count() <= RegisterLocks.MaxOpen / 2;
        var due = Environment.TickCount64;
        if (mayDelay)
            due = (due + MaxDelayMs) / RoundingMs * RoundingMs;

        lock (_lock)
        {
            foreach (var participant in transaction.Participants)
            {
                if (!_markers.TryGetValue(participant.Key, out var markers))
                    _markers.Add(participant.Key, markers = []);
                markers.Add(transaction.Transaction);
                _queue.Enqueue((due, participant.Key, transaction.Transaction));
            }

            if (_isSweeping)
                return;
            _isSweeping = true;
        }

        _ = SweepAsync();
    }

    /// <summary>Takes the markers to remove with this node's next vote on the register.</summary>
    public IReadOnlyList<OpId> TakeAt(string key)
    {
        lock (_lock)
            return _markers.Remove(key, out var markers) ? markers : [];
    }

    /// <summary>Removes a transaction's markers without the delay, if their removal is scheduled.</summary>
    public async Task RemoveNowAsync(TransactionLock transaction)
    {
        List<(RegisterKey, ReadOnlyMemory<byte>)> removals = [];
        lock (_lock)
        {
            foreach (var participant in transaction.Participants)
                Take(participant.Key, transaction.Transaction, removals);
        }

        if (removals.Count > 0)
            await registers.ExecuteAllAsync(removals);
    }

    private async Task SweepAsync()
    {
        while (UntilNext() is { } wait)
        {
            await Task.Delay(wait);
            while (TakeDue() is { Count: > 0 } due)
                await registers.ExecuteAllAsync(due);
        }
    }

    /// <summary>Returns the time until the next removal. Null ends the sweep, and the next marker starts a new one.</summary>
    private TimeSpan? UntilNext()
    {
        lock (_lock)
        {
            _isSweeping = _queue.TryPeek(out var next);
            return _isSweeping ? TimeSpan.FromMilliseconds(Math.Max(0, next.Due - Environment.TickCount64)) : null;
        }
    }

    private List<(RegisterKey Key, ReadOnlyMemory<byte> Body)> TakeDue()
    {
        List<(RegisterKey, ReadOnlyMemory<byte>)> due = [];
        lock (_lock)
        {
            while (due.Count < BatchSize && _queue.TryPeek(out var next) && next.Due <= Environment.TickCount64)
            {
                _queue.Dequeue();
                Take(next.Key, next.Transaction, due);
            }
        }

        return due;
    }

    private void Take(string key, OpId transaction, List<(RegisterKey, ReadOnlyMemory<byte>)> removals)
    {
        // A vote has already carried this removal.
        if (!_markers.TryGetValue(key, out var markers) || !markers.Remove(transaction))
            return;

        var step = new TransactionStep(StepKind.Forget, new TransactionLock(transaction, [], Write: null), default);
        removals.Add((new RegisterKey(key), step.Encode()));
        if (markers.Count == 0)
            _markers.Remove(key);
    }
}
