using System.Runtime.ExceptionServices;

namespace ActorDist.Cluster.Engines;

/// <summary>
/// Runs a protocol on one thread at a time, in turns: takes what has arrived, lets requests to other nodes leave, makes all changes
/// durable as one synced batch, then lets the answers leave that waited for it. While it syncs the next turn gathers, so under load many
/// operations share a sync and a frame. Where little arrives, whoever brings it takes the turn himself: waking a thread takes longer than a turn.
/// </summary>
/// <typeparam name="TSelf">The engine itself, for its inputs.</typeparam>
internal abstract class Engine<TSelf> : IDisposable
    where TSelf : Engine<TSelf>
{
    /// <summary>How long closing may take: a turn and a sync are far shorter.</summary>
    private static readonly TimeSpan CloseTimeout = TimeSpan.FromSeconds(5);

    private readonly object _gate = new();
    private readonly string _name;
    private readonly Action<Exception> _onFatal;
    private readonly Thread _thread;
    private readonly List<Action> _afterSync = [];
    private readonly Crowd _crowd = new();
    private readonly SyncSharing _sharing = new();
    private List<IEngineInput<TSelf>> _arrived = [];
    private List<IEngineInput<TSelf>> _turn = [];
    private ExceptionDispatchInfo? _fault;
    private bool _isClosing;

    /// <summary>Somebody has the turn; at first the thread that has not begun.</summary>
    private bool _isTaken = true;

    /// <summary>Until when the engine's thread sleeps if nobody wakes it; <see cref="long.MinValue"/> while it does not.</summary>
    private long _sleepsUntil = long.MinValue;

    /// <summary>Does nothing until it is started.</summary>
    /// <param name="name">The thread's name.</param>
    /// <param name="onFatal">Ends the node; called at most once, on the engine's thread.</param>
    protected Engine(string name, Action<Exception> onFatal)
    {
        (_name, _onFatal) = (name, onFatal);
        _thread = new Thread(Run) { IsBackground = true, Name = name };
    }

    /// <summary>A moment of the engine's clock, in milliseconds.</summary>
    protected abstract long Now { get; }

    /// <summary>When a turn is due though nothing arrives, by that clock; <see cref="long.MaxValue"/> for never.</summary>
    protected abstract long NextWake { get; }

    /// <summary>Operations of this node that wait for their answers, roughly: it is asked on any thread.</summary>
    protected virtual int UnderWay => 0;

    public void Start() => _thread.Start();

    /// <summary>Hands something to the engine's thread.</summary>
    /// <returns>False when the engine is closing; the input will not be handled.</returns>
    public bool Post(IEngineInput<TSelf> input)
    {
        lock (_gate)
            return Add(input);
    }

    /// <summary>Has something handled on this very thread, where no turn is under way and little arrives; else as <see cref="Post"/>.</summary>
    /// <param name="input">What has arrived.</param>
    /// <param name="maySync">Whether the thread may wait for the disk; else the engine's does.</param>
    /// <returns>False when the engine is closing; the input will not be handled.</returns>
    public bool Run(IEngineInput<TSelf> input, bool maySync)
    {
        lock (_gate)
        {
            if (_crowd.Add(Environment.TickCount64) || UnderWay >= Crowd.AtOnce || _isTaken || _isClosing || _fault is not null)
                return Add(input);
            _arrived.Add(input);
            _isTaken = true;
            (_arrived, _turn) = (_turn, _arrived);
        }

        try
        {
            Turn(maySync);
        }
        catch (Exception e)
        {
            _fault = ExceptionDispatchInfo.Capture(e);
        }

        lock (_gate)
        {
            _isTaken = false;
            if (_arrived.Count > 0 || _isClosing || _fault is not null || NextWake < _sleepsUntil)
                Monitor.Pulse(_gate);
        }

        return true;
    }

    /// <summary>Runs something within a turn; its result comes when everything it changed is durable.</summary>
    /// <exception cref="OperationCanceledException">The engine is closing.</exception>
    public Task<T> CallAsync<T>(Func<TSelf, long, T> call)
    {
        var input = new EngineCall<TSelf, T>(call);
        if (!Post(input))
            input.SetCanceled();
        return input.Task;
    }

    /// <inheritdoc cref="CallAsync{T}"/>
    public Task CallAsync(Action<TSelf, long> call) => CallAsync((engine, now) =>
    {
        call(engine, now);
        return true;
    });

    /// <summary>Finishes what is under way as unknown and ends the thread.</summary>
    public void Dispose()
    {
        lock (_gate)
        {
            _isClosing = true;
            Monitor.Pulse(_gate);
        }

        if (Thread.CurrentThread != _thread && _thread.ThreadState != ThreadState.Unstarted && !_thread.Join(CloseTimeout))
            throw new InvalidOperationException($"The thread '{_name}' did not end within {CloseTimeout.TotalSeconds:0} s.");
    }

    /// <summary>Has something done when all that was changed so far is durable. Within a turn.</summary>
    internal void AfterSync(Action action) => _afterSync.Add(action);

    /// <summary>Whether the next turn has something to do already. Within a turn.</summary>
    protected bool HasArrived()
    {
        lock (_gate)
            return _arrived.Count > 0 && !_isClosing;
    }

    /// <summary>
    /// Before a sync: under load, lets the threads run first that are about to bring more, so that it shares the sync. Where cores are free, that takes no
    /// time. Within a turn.
    /// </summary>
    /// <param name="unsynced">How many changes wait.</param>
    /// <returns>Whether more has come, and the sync is left to the next turn.</returns>
    protected bool PutsOffSync(int unsynced)
    {
        if (_sharing.MayWait(unsynced))
        {
            Thread.Yield();
            if (HasArrived())
                return true;
        }

        _sharing.Syncs(unsynced);
        return false;
    }

    /// <summary>The thread has begun.</summary>
    protected virtual void Begin(long now)
    {
    }

    /// <summary>Ends a turn whose inputs are handled: lets messages leave and makes changes durable.</summary>
    /// <param name="now">The time.</param>
    /// <param name="maySync">Whether it may wait for the disk; else changes stay for the next turn, which <see cref="NextWake"/> says is due.</param>
    /// <returns>Whether everything is durable.</returns>
    protected abstract bool Step(long now, bool maySync);

    /// <summary>Answers what is under way; nothing runs any more.</summary>
    /// <param name="left">What was never handled.</param>
    protected abstract void Close(IReadOnlyList<IEngineInput<TSelf>> left);

    private void Run()
    {
        try
        {
            Begin(Now);
            while (NextTurn())
                Turn(maySync: true);
        }
        catch (Exception e)
        {
            // Nothing may be promised or accepted after a failed turn: the node stops. What is on disk is whole.
            _onFatal(e);
        }
        finally
        {
            Close();
        }
    }

    /// <summary>Leaves something for the next turn, under the gate; wakes the engine's thread where nobody else looks.</summary>
    private bool Add(IEngineInput<TSelf> input)
    {
        if (_isClosing)
            return false;
        _arrived.Add(input);
        if (_arrived.Count == 1 && !_isTaken)
            Monitor.Pulse(_gate);
        return true;
    }

    /// <summary>Waits until something has arrived or is due, and nobody else has the turn.</summary>
    private bool NextTurn()
    {
        lock (_gate)
        {
            _isTaken = false;
            while (_isTaken || _arrived.Count == 0 && !_isClosing && _fault is null)
            {
                _sleepsUntil = _isTaken ? long.MaxValue : NextWake;
                var wait = _sleepsUntil == long.MaxValue ? Timeout.Infinite : (int)Math.Clamp(_sleepsUntil - Now, 0, int.MaxValue);
                if (wait == 0)
                    break;
                Monitor.Wait(_gate, wait);
            }

            (_isTaken, _sleepsUntil) = (true, long.MinValue);
            _fault?.Throw();
            (_arrived, _turn) = (_turn, _arrived);
            return !_isClosing;
        }
    }

    private void Turn(bool maySync)
    {
        var now = Now;
        foreach (var input in _turn)
            input.Handle((TSelf)this, now);
        _turn.Clear();
        if (!Step(now, maySync))
            return;
        foreach (var action in _afterSync)
            action();
        _afterSync.Clear();
    }

    private void Close()
    {
        List<IEngineInput<TSelf>> left;
        lock (_gate)
        {
            _isClosing = true;
            left = [.. _turn, .. _arrived];
            _arrived.Clear();
        }

        Close(left);
    }
}
