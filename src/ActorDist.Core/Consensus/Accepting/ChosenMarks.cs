namespace ActorDist.Core.Consensus.Accepting;

/// <summary>
/// A bounded in-memory cache of each register's latest chosen ballot. It keeps two generations and drops the older when the newer is full.
/// An eviction can make a stale read older, but never incorrect.
/// </summary>
internal sealed class ChosenMarks(int capacity)
{
    private Dictionary<RegisterKey, ChosenMark> _young = [];
    private Dictionary<RegisterKey, ChosenMark> _old = [];

    public ChosenMark Find(RegisterKey key) =>
        _young.TryGetValue(key, out var mark) || _old.TryGetValue(key, out mark) ? mark : default;

    /// <summary>Records that a ballot is chosen. Returns false if this or a higher ballot was already recorded.</summary>
    public bool Add(RegisterKey key, Ballot ballot, long now)
    {
        var known = Find(key).Ballot;
        if (known > ballot)
            return false;
        if (_young.Count >= capacity / 2 && !_young.ContainsKey(key))
        {
            _old = _young;
            _young = [];
        }

        _young[key] = new ChosenMark(ballot, now);
        return known != ballot;
    }
}
