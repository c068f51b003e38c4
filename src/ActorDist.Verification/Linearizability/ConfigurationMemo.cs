using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace ActorDist.Verification.Linearizability;

/// <summary>
/// The configurations that a search has visited: the set of linearized operations and the resulting state (Lowe, "Testing for
/// linearizability", 2017). A configuration is stored as its parent plus one operation, so its size does not depend on the length of the
/// history. Comparisons are exact: hashes only find candidates.
/// </summary>
internal sealed class ConfigurationMemo<TState>
{
    private const int SmallestTable = 64;
    private const int Root = 0;

    /// <summary>Dead ends further than this many operations from the current configuration may be evicted. That can only cost time.</summary>
    private const int Window = 4096;

    private int[] _buckets = new int[SmallestTable];
    private int _capacity = SmallestTable;
    private Slot[] _slots = new Slot[SmallestTable];
    private bool[] _isLinearized = [];
    private int _operations;
    private int _count;
    private int _current;
    private long _heapBytes;

    /// <summary>Bytes in use, including the heap objects of the states.</summary>
    public long Bytes => (_count * (long)Unsafe.SizeOf<Slot>()) + ((long)_capacity * sizeof(int)) + _heapBytes;

    /// <summary>Starts a new search. The cost depends on the last search, not on the largest.</summary>
    public void Reset(int operations)
    {
        Array.Clear(_buckets, 0, _capacity);
        Array.Clear(_isLinearized, 0, _operations);
        if (RuntimeHelpers.IsReferenceOrContainsReferences<TState>())
            Array.Clear(_slots, 0, _count);
        if (_isLinearized.Length < operations)
            _isLinearized = new bool[operations];
        _slots[Root] = new Slot { IsOnPath = true };
        (_operations, _capacity, _count, _current, _heapBytes) = (operations, SmallestTable, 1, Root, 0);
    }

    /// <summary>
    /// Linearizes one more operation. Returns false if the resulting configuration was already visited, or is subsumed by a visited one
    /// that differs only in using fewer unknown operations.
    /// </summary>
    /// <param name="operation">The operation.</param>
    /// <param name="isUnknown">Whether its outcome is unknown.</param>
    /// <param name="completedHash">Hash of the linearized operations that are not unknown.</param>
    /// <param name="state">The resulting state.</param>
    /// <param name="heapBytes">The size of the state's heap objects.</param>
    public bool TryEnter(int operation, bool isUnknown, ulong completedHash, in TState state, int heapBytes)
    {
        var hash = (int)((completedHash ^ ((ulong)(uint)(state?.GetHashCode() ?? 0) * 0x9E3779B97F4A7C15UL)) >> 32);
        var completed = _slots[_current].Completed + (isUnknown ? 0 : 1);
        _isLinearized[operation] = true;
        for (var index = _buckets[hash & (_capacity - 1)]; index != Root; index = _slots[index].Next)
        {
            ref readonly var slot = ref _slots[index];
            if (slot.Hash == hash && slot.Completed == completed && IsSubset(index) && EqualityComparer<TState>.Default.Equals(slot.State, state))
            {
                _isLinearized[operation] = false;
                return false;
            }
        }

        if (_count == _capacity)
            MakeSpace();
        ref var head = ref _buckets[hash & (_capacity - 1)];
        _slots[_count] = new Slot
        {
            State = state,
            Hash = hash,
            Next = head,
            Parent = _current,
            Operation = operation,
            LastUnknown = isUnknown ? _count : _slots[_current].LastUnknown,
            Completed = completed,
            HeapBytes = heapBytes,
            IsOnPath = true,
        };
        head = _current = _count++;
        _heapBytes += heapBytes;
        return true;
    }

    /// <summary>Returns to the parent of the current configuration.</summary>
    public void Leave()
    {
        ref var slot = ref _slots[_current];
        _isLinearized[slot.Operation] = slot.IsOnPath = false;
        _current = slot.Parent;
    }

    /// <summary>
    /// Whether all operations of a stored configuration are currently linearized. Only those off the current path need checking.
    /// </summary>
    private bool IsSubset(int index)
    {
        // Configurations with equal hashes usually differ in their unknown operations, so these are compared first.
        for (var each = _slots[index].LastUnknown; !_slots[each].IsOnPath; each = _slots[_slots[each].Parent].LastUnknown)
        {
            if (!_isLinearized[_slots[each].Operation])
                return false;
        }

        for (var each = index; !_slots[each].IsOnPath; each = _slots[each].Parent)
        {
            if (!_isLinearized[_slots[each].Operation])
                return false;
        }

        return true;
    }

    private void MakeSpace()
    {
        if (_operations > Window)
            Evict();
        if (_count > _capacity / 4 * 3)
            _capacity *= 2;
        if (_capacity > _slots.Length)
        {
            Array.Resize(ref _slots, _capacity);
            _buckets = new int[_capacity];
        }

        Array.Clear(_buckets, 0, _capacity);
        for (var index = Root + 1; index < _count; index++)
        {
            ref var head = ref _buckets[_slots[index].Hash & (_capacity - 1)];
            (_slots[index].Next, head) = (head, index);
        }
    }

    private void Evict()
    {
        const int Evicted = -1;

        // Reuse the bucket array, which is rebuilt afterwards, to map old positions to new ones. One pass suffices, because parents precede
        // their children.
        var (moved, completed, kept) = (_buckets, _slots[_current].Completed, 0);
        for (var index = Root; index < _count; index++)
        {
            var slot = _slots[index];
            if (!slot.IsOnPath && (moved[slot.Parent] == Evicted || Math.Abs(slot.Completed - completed) > Window))
            {
                moved[index] = Evicted;
                _heapBytes -= slot.HeapBytes;
                continue;
            }

            moved[index] = kept;
            _slots[kept++] = slot with { Parent = moved[slot.Parent], LastUnknown = moved[slot.LastUnknown] };
        }

        Array.Clear(_slots, kept, _count - kept);
        (_count, _current) = (kept, moved[_current]);
    }

    [StructLayout(LayoutKind.Auto)]
    private struct Slot
    {
        public TState State;
        public int Hash;
        public int Next;
        public int Parent;
        public int Operation;

        /// <summary>The nearest slot towards the root, including this one, whose operation is unknown.</summary>
        public int LastUnknown;

        /// <summary>The number of linearized operations that are not unknown.</summary>
        public int Completed;
        public int HeapBytes;
        public bool IsOnPath;
    }
}
