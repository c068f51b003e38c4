namespace ActorDist.Cluster.Engines;

/// <summary>
/// Tells whether so much arrives that it is better to let some gather than to be quick with each: a turn for many costs little more than one for one.
/// </summary>
internal sealed class Crowd
{
    /// <summary>So many that wait at one node are a crowd, however slowly a busy machine lets them arrive.</summary>
    public const int AtOnce = 8;

    /// <summary>Above what a few clients bring that wait for each answer.</summary>
    private const int PerMillisecond = 8;

    private const int WindowMilliseconds = 8;
    private long _window;
    private int _count;
    private int _before;

    /// <summary>Counts one that arrives.</summary>
    /// <param name="now">Milliseconds of any clock that does not go backwards.</param>
    /// <returns>Whether it is one of a crowd.</returns>
    public bool Add(long now)
    {
        var window = now / WindowMilliseconds;
        if (window != _window)
        {
            _before = window == _window + 1 ? _count : 0;
            (_window, _count) = (window, 0);
        }

        _count++;
        return Math.Max(_before, _count) >= PerMillisecond * WindowMilliseconds;
    }
}
