using ActorDist.Lab.Runs;
using ActorDist.Verification.Workloads.Streams;

namespace ActorDist.Lab.Soak.Workloads.Streams;

/// <summary>Keeps the states of one thing that a watcher was shown.</summary>
/// <param name="name">The watcher's name.</param>
/// <param name="run">The run's clock.</param>
/// <param name="heard">Called at each state.</param>
internal sealed class StateWatcher(string name, RunRecorder run, Action heard)
{
    private readonly Lock _lock = new();
    private readonly List<ShownState> _shown = [];
    private bool _mayBeOlder;
    private long? _resumesFrom;

    /// <summary>What it was shown.</summary>
    public WatchedStates States
    {
        get
        {
            lock (_lock)
                return new WatchedStates(name, [.. _shown]);
        }
    }

    /// <summary>The state that it was shown last; -1 for none.</summary>
    public long Last
    {
        get
        {
            lock (_lock)
                return _shown.Count > 0 ? _shown[^1].State : -1;
        }
    }

    /// <summary>It was shown a state.</summary>
    public void Take(long state)
    {
        lock (_lock)
        {
            _shown.Add(new ShownState(run.Now, state, _mayBeOlder || state >= _resumesFrom));
            (_mayBeOlder, _resumesFrom) = (false, null);
        }

        heard();
    }

    /// <summary>The next node must have the writes acknowledged so far, but may lack one in flight that the previous node showed.</summary>
    public void Reconnect(long newestAcknowledged)
    {
        lock (_lock)
            _resumesFrom = newestAcknowledged;
    }

    /// <summary>It was told that the next state may be older than what it had.</summary>
    public void BeWarned()
    {
        lock (_lock)
            _mayBeOlder = true;
    }
}
