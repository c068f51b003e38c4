namespace ActorDist.Core;

/// <summary>Holds outputs until their commit is durable, preserving their order within each commit.</summary>
internal sealed class HeldOutputs<T>
{
    private readonly Dictionary<long, List<T>> _byCommit = [];
    private readonly Stack<List<T>> _spare = new();
    private long _released;

    public void Add(long commit, T output)
    {
        Invariant.Check(commit > _released, "an output waits only for a commit that is not durable yet");
        if (!_byCommit.TryGetValue(commit, out var list))
            _byCommit.Add(commit, list = _spare.TryPop(out var spare) ? spare : []);
        list.Add(output);
    }

    /// <summary>Releases the outputs that were waiting for this commit or an earlier one.</summary>
    public void Release(long commit, Action<T> leave)
    {
        while (_byCommit.Count > 0 && _released < commit)
        {
            if (!_byCommit.Remove(++_released, out var list))
                continue;
            foreach (var output in list)
                leave(output);
            list.Clear();
            _spare.Push(list);
        }

        _released = Math.Max(_released, commit);
    }

    /// <summary>Discards the held outputs that match a predicate.</summary>
    public void Forget(Predicate<T> which)
    {
        foreach (var list in _byCommit.Values)
            list.RemoveAll(which);
    }
}
