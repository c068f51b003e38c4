namespace ActorDist.Verification.Graphs;

/// <summary>The transitive closure of a growing acyclic graph, with rollback. A step pays for at most 4 bytes, so steps bound memory too.</summary>
/// <param name="nodes">The number of nodes.</param>
/// <param name="steps">The budget. Once it is spent, no edge is added.</param>
/// <param name="changed">Called for each node that gains successors.</param>
internal sealed class Reachability(int nodes, StepCounter steps, Action<int> changed)
{
    private const int EdgeEntry = -1;

    private readonly ulong[]?[] _successors = new ulong[nodes][];
    private readonly Stack<int>?[] _predecessors = new Stack<int>[nodes];
    private readonly Stack<int> _pending = [];
    private Stack<(int Node, int Word, ulong Before)>? _undo;

    public bool Reaches(int from, int to) => Contains(_successors[from], to);

    /// <summary>Adds an edge. False if it would close a cycle or the budget is spent.</summary>
    public bool TryAdd(int from, int to)
    {
        if (Reaches(from, to))
            return true;
        if (from == to || Reaches(to, from) || steps.IsSpent)
            return false;
        (_predecessors[to] ??= []).Push(from);
        _undo?.Push((to, EdgeEntry, 0));
        _pending.Push(from);
        while (_pending.TryPop(out var node))
        {
            if (Reaches(node, to))
                continue;
            Merge(node, to);
            changed(node);
            foreach (var before in _predecessors[node] ?? [])
                _pending.Push(before);
        }

        return true;
    }

    /// <summary>A copy of <see cref="Reaches"/> that later edges do not change.</summary>
    public Func<int, int, bool> Snapshot()
    {
        var rows = Array.ConvertAll(_successors, row => (ulong[]?)row?.Clone());
        steps.Spend(rows.Sum(row => 2L * (row?.Length ?? 0)));
        return (from, to) => Contains(rows[from], to);
    }

    public int Checkpoint() => (_undo ??= []).Count;

    public void RollBack(int checkpoint)
    {
        while (_undo?.Count > checkpoint)
        {
            var (node, word, before) = _undo.Pop();
            if (word == EdgeEntry)
                _predecessors[node]!.Pop();
            else
                _successors[node]![word] = before;
        }
    }

    private static bool Contains(ulong[]? row, int node) => row is not null && (row[node >> 6] & (1UL << node)) != 0;

    private void Merge(int node, int successor)
    {
        var words = (nodes + 63) / 64;
        steps.Spend(_successors[node] is null ? 2 * words : 1 + (words / 16));
        var (row, added) = (_successors[node] ??= new ulong[words], _successors[successor]);
        for (var word = 0; word < words; word++)
        {
            var merged = row[word] | (added?[word] ?? 0) | (word == successor >> 6 ? 1UL << successor : 0);
            if (merged != row[word] && _undo is not null)
            {
                _undo.Push((node, word, row[word]));
                steps.Spend(8);
            }

            row[word] = merged;
        }
    }
}
