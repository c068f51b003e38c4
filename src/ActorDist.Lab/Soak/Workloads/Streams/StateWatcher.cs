using ActorDist.Lab.Runs;
using ActorDist.Verification.Workloads.Streams;

namespace ActorDist.Lab.Soak.Workloads.Streams;

/// <summary>Records the states of one object that a watcher received.</summary>
/// <param name="name">The watcher's name.</param>
/// <param name="run">The run's clock.</param>
/// <param name="heard">Called at each state.</param>
internal sealed class StateWatcher(string name, RunRecorder run, Action heard)
{
    private readonly Lock _lock = new();
    private readonly List<ShownState> _shown = [];
    private bool _mayBeOlder;
    private long? _resumesFrom;

    /// <summary>The states received so far.</summary>
    public WatchedStates States
    {
        get
        {
            lock (_lock)
                return new WatchedStates(name, [.. _shown]);
        }
    }

    /// <summary>The latest state, or -1 if there is none.</summary>
    public long Last
    {
        get
        {
            lock (_lock)
                return _shown.Count > 0 ? _shown[^1].State : -1;
        }
    }

    /// <summary>Records a received state.</summary>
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

    /// <summary>Records the server's warning that the next state may be older than the last.</summary>
    public void BeWarned()
    {
        lock (_lock)
            _mayBeOlder = true;
    }
}
