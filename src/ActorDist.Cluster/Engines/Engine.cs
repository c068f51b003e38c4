using System.Runtime.ExceptionServices;

namespace ActorDist.Cluster.Engines;

/// <summary>
/// Runs a protocol on one thread at a time, in turns: takes what has arrived, lets requests to other nodes leave, makes all changes
/// durable as one synced batch, then lets the answers leave that waited for it. While it syncs the next turn gathers, so under load many
/// operations share a sync and a frame. Whoever brings something takes the turn himself, if nobody has it: waking a thread takes longer than a turn.
/// </summary>
/// <typeparam name="TSelf">The engine itself, for its inputs.</typeparam>
internal abstract class Engine<TSelf> : IDisposable
    where TSelf : Engine<TSelf>
{
    /// <summary>How long closing may take: a turn and a sync are far shorter.</summary>
    private static readonly TimeSpan CloseTimeout = TimeSpan.FromSeconds(5);

    private readonly Lock _gate = new();

    /// <summary>Rung outside the gate, or the thread that it wakes would wait again at once. Never closed: anybody may be about to ring.</summary>
    private readonly AutoResetEvent _bell = new(initialState: false);

    private readonly string _name;
    private readonly Action<Exception> _onFatal;
    private readonly Thread _thread;
    private readonly List<Action> _afterSync = [];
    private readonly SyncSharing _sharing = new();
    private List<IEngineInput<TSelf>> _arrived = [];
    private List<IEngineInput<TSelf>> _turn = [];
    private ExceptionDispatchInfo? _fault;
    private bool _isClosing;

    /// <summary>Somebody has the turn; at first the thread that has not begun.</summary>
    private bool _isTaken = true;

    /// <summary>A turn waits among the work of the thread pool.</summary>
    private bool _isQueued;

    /// <summary>Until when the engine's thread sleeps if nobody wakes it; null while it does not.</summary>
    private long? _sleepsUntil;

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

    /// <summary>Whether work waits for a thread of the pool, such as requests that were read together. It is asked on any thread.</summary>
    protected virtual bool IsMoreComing => ThreadPool.PendingWorkItemCount > 0;

    private bool IsEnding => _isClosing || _fault is not null;

    public void Start() => _thread.Start();

    /// <summary>Hands something to the engine's thread.</summary>
    /// <returns>False when the engine is closing; the input will not be handled.</returns>
    public bool Post(IEngineInput<TSelf> input)
    {
        if (!Add(input))
            return false;
        WakeIfDue();
        return true;
    }

    /// <summary>Has something handled on this very thread, or in the turn after one that is under way.</summary>
    /// <param name="input">What has arrived.</param>
    /// <param name="maySync">
    /// Whether the thread may wait for the disk. If not it is the pool's: the engine's thread syncs, and the turn queues behind what waits in the pool, which
    /// thereby shares it.
    /// </param>
    /// <returns>False when the engine is closing; the input will not be handled.</returns>
    public bool Run(IEngineInput<TSelf> input, bool maySync)
    {
        if (!Add(input))
            return false;
        if (maySync || !IsMoreComing)
            TryTurn(maySync);
        else if (!Interlocked.Exchange(ref _isQueued, true))
            ThreadPool.UnsafeQueueUserWorkItem(static engine => engine.TakeQueuedTurn(), this, preferLocal: false);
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
            _isClosing = true;
        WakeIfDue();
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

    private bool Add(IEngineInput<TSelf> input)
    {
        lock (_gate)
        {
            if (!_isClosing)
                _arrived.Add(input);
            return !_isClosing;
        }
    }

    private void TakeQueuedTurn()
    {
        Volatile.Write(ref _isQueued, false);
        TryTurn(maySync: false);
    }

    /// <summary>Takes a turn on a thread that is not the engine's. Whoever has it already looks at what has arrived when he is done.</summary>
    private void TryTurn(bool maySync)
    {
        lock (_gate)
        {
            if (_isTaken || IsEnding || _arrived.Count == 0)
                return;
            (_isTaken, _arrived, _turn) = (true, _turn, _arrived);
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
            _isTaken = false;
        WakeIfDue();
    }

    /// <summary>Wakes the engine's thread where it would sleep past something that nobody else looks after.</summary>
    private void WakeIfDue()
    {
        lock (_gate)
        {
            if (_isTaken || _sleepsUntil is null || _arrived.Count == 0 && !IsEnding && NextWake >= _sleepsUntil)
                return;
            _sleepsUntil = null;
        }

        _bell.Set();
    }

    /// <summary>Gives up the turn, and waits until something has arrived or is due and nobody else has it.</summary>
    private bool NextTurn()
    {
        lock (_gate)
            _isTaken = false;
        while (TakeTurnOrSleep() is { } milliseconds)
            _bell.WaitOne(milliseconds);
        _fault?.Throw();
        return !Volatile.Read(ref _isClosing);
    }

    /// <returns>How long the engine's thread sleeps; null where it has the turn.</returns>
    private int? TakeTurnOrSleep()
    {
        lock (_gate)
        {
            var (now, due) = (Now, _isTaken ? long.MaxValue : _arrived.Count > 0 || IsEnding ? long.MinValue : NextWake);
            if (due > now)
            {
                _sleepsUntil = due;
                return due == long.MaxValue ? Timeout.Infinite : (int)Math.Min(due - now, int.MaxValue);
            }

            (_isTaken, _sleepsUntil, _arrived, _turn) = (true, null, _turn, _arrived);
            return null;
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
