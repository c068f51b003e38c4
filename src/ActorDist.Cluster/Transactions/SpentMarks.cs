using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.Transactions;

namespace ActorDist.Cluster.Transactions;

/// <summary>
/// Marks that registers still keep of transactions that are over everywhere. They are taken away along with this node's next vote at the register, or
/// after a while by themselves: registers in use are written once less for each transaction.
/// </summary>
/// <param name="registers">The registers.</param>
/// <param name="directory">Tells how many nodes leave marks, and whether all of them take marks away along with a vote.</param>
internal sealed class SpentMarks(ConsensusClient registers, NodeDirectory directory)
{
    /// <summary>The marks of a node that is killed in this time stay, some bytes each.</summary>
    private const long Longest = 2000;

    /// <summary>Marks are swept at every so many milliseconds, so that they share frames and syncs.</summary>
    private const long Together = 250;

    private const int AtOnce = 256;
    private readonly Lock _lock = new();
    private readonly Dictionary<string, List<OpId>> _marks = new(StringComparer.Ordinal);
    private readonly Queue<(long Due, string Key, OpId Transaction)> _queue = new();
    private bool _isSweeping;

    /// <summary>No register holds a lock of this transaction any more.</summary>
    public void Add(TransactionLock transaction)
    {
        // Each node leaves a mark or two at a register that all want, and there is room for few.
        var due = directory.Nodes.Count() <= RegisterLocks.MaxOpen / 2 ? (Environment.TickCount64 + Longest) / Together * Together : Environment.TickCount64;
        lock (_lock)
        {
            foreach (var participant in transaction.Participants)
            {
                if (!_marks.TryGetValue(participant.Key, out var marks))
                    _marks.Add(participant.Key, marks = []);
                marks.Add(transaction.Transaction);
                _queue.Enqueue((due, participant.Key, transaction.Transaction));
            }

            if (_isSweeping)
                return;
            _isSweeping = true;
        }

        _ = SweepAsync();
    }

    /// <summary>What the register is to forget with the vote that this node asks of it now.</summary>
    public IReadOnlyList<OpId> TakeAt(string key)
    {
        if (!directory.AllSpeak(NodeDescription.WireOfGroupCommit))
            return [];
        lock (_lock)
            return _marks.Remove(key, out var marks) ? marks : [];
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

    /// <summary>Null where nothing is left: the next mark begins another sweep.</summary>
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
            while (due.Count < AtOnce && _queue.TryPeek(out var next) && next.Due <= Environment.TickCount64)
            {
                _queue.Dequeue();
                if (!_marks.TryGetValue(next.Key, out var marks) || !marks.Remove(next.Transaction))
                    continue;
                due.Add((new RegisterKey(next.Key), new TransactionStep(StepKind.Forget, new TransactionLock(next.Transaction, [], Write: null), default).Encode()));
                if (marks.Count == 0)
                    _marks.Remove(next.Key);
            }
        }

        return due;
    }
}
