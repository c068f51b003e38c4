using ActorDist.Harness.Runs;
using ActorDist.Verification.Workloads.Streams;

namespace ActorDist.NodeVerification.Workloads.Streams;

/// <summary>Records the states of one object that a watcher received.</summary>
/// <param name="name">The watcher's name.</param>
/// <param name="run">The run's clock.</param>
/// <param name="heard">Called at each state.</param>
internal sealed class StateWatcher(string name, RunRecorder run, Action heard)
{
    private readonly Lock _lock = new();
    private readonly List<ShownState> _shown = [];
    private long _acknowledgedAtReconnect;

    /// <summary>The oldest state that a warning allows next, or null without a warning.</summary>
    private long? _mayGoBackTo;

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
            _shown.Add(new ShownState(run.Now, state, state >= _mayGoBackTo));
            _mayGoBackTo = null;
        }

        heard();
    }

    /// <summary>Records the newest write that a majority had when the watcher reconnected. An earlier connection's warning ends.</summary>
    public void Reconnect(long newestAcknowledged)
    {
        lock (_lock)
        {
            _acknowledgedAtReconnect = newestAcknowledged;
            _mayGoBackTo = null;
        }
    }

    /// <summary>Records the server's warning that the next state may be older than the last.</summary>
    /// <param name="hasMajority">Whether the server still promises every acknowledged write.</param>
    public void BeWarned(bool hasMajority)
    {
        lock (_lock)
            _mayGoBackTo = hasMajority ? _acknowledgedAtReconnect : long.MinValue;
    }
}
