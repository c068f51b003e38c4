using ActorDist.Core.StateMachines;

namespace ActorDist.Cluster.Transactions;

/// <summary>Since when transactions stand in the way at this node. Of all who wait for the same one, only one is told to do something about it. Thread-safe.</summary>
internal sealed class MetHolders
{
    /// <summary>Most that are watched at once. Nearly all are over by then, and the others are met again.</summary>
    private const int Most = 4096;

    /// <summary>Milliseconds within which one is usually gone that is being settled.</summary>
    private const long Usual = 2;

    private readonly Lock _lock = new();
    private readonly Dictionary<OpId, (long Since, bool IsLingering)> _met = [];

    /// <summary>Notes that a transaction is in the way.</summary>
    /// <param name="holder">The transaction.</param>
    /// <param name="now">Milliseconds of any clock that does not go backwards.</param>
    /// <param name="patience">After how many of them it is overdue; they begin anew then.</param>
    public Meeting Meet(OpId holder, long now, long patience)
    {
        lock (_lock)
        {
            if (_met.Count >= Most)
                _met.Clear();
            var (since, isLingering) = _met.GetValueOrDefault(holder, (now, false));
            var meeting = now - since >= patience ? Meeting.Overdue : now - since >= Usual && !isLingering ? Meeting.Lingering : Meeting.NothingNew;
            _met[holder] = (meeting == Meeting.Overdue ? now : since, isLingering || meeting != Meeting.NothingNew);
            return meeting;
        }
    }
}

/// <summary>What is new about a transaction that is in the way.</summary>
internal enum Meeting
{
    /// <summary>It is waited for.</summary>
    NothingNew,

    /// <summary>It has not gone at once.</summary>
    Lingering,

    /// <summary>Its coordinator may be dead.</summary>
    Overdue,
}
