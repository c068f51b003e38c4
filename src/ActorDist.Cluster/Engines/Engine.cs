using System.Runtime.ExceptionServices;

namespace ActorDist.Cluster.Engines;

/// <summary>
/// Runs a protocol in turns, on one thread at a time. A turn handles the queued inputs, sends requests to peers, syncs all changes as one
/// batch, and then sends the replies that required durability.
/// </summary>
/// <remarks>
/// Inputs queue up during the sync, so under load many operations share one fsync and one frame. If the engine is idle, the calling thread
/// runs the turn itself, because waking another thread takes longer than a turn.
/// </remarks>
internal abstract class Engine<TSelf> : IDisposable
    where TSelf : Engine<TSelf>
{
    /// <summary>The shutdown timeout, far longer than a turn and its sync.</summary>
    private static readonly TimeSpan CloseTimeout = TimeSpan.FromSeconds(5);

    private readonly Lock _gate = new();

    /// <summary>
    /// Wakes the engine thread. Set it outside the lock, or that thread would block again at once. Never disposed, because any thread may
    /// still set it.
    /// </summary>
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

    /// <summary>Whether a thread is running a turn. Initially true, which reserves the first turn for the engine thread.</summary>
    private bool _isTaken = true;

    /// <summary>Whether a turn is queued on the thread pool.</summary>
    private bool _isQueued;

    /// <summary>The engine thread's planned wake-up time, or null while it is awake.</summary>
    private long? _sleepsUntil;

    /// <summary>Creates the engine without starting it.</summary>
    /// <param name="name">The thread's name.</param>
    /// <param name="onFatal">Stops the node. Called at most once, on the engine thread.</param>
    protected Engine(string name, Action<Exception> onFatal)
    {
        (_name, _onFatal) = (name, onFatal);
        _thread = new Thread(Run) { IsBackground = true, Name = name };
    }

    /// <summary>The current time on the engine's clock, in milliseconds.</summary>
    protected abstract long Now { get; }

    /// <summary>The time at which a turn is due even without input, or <see cref="long.MaxValue"/> for never.</summary>
    protected abstract long NextWake { get; }

    /// <summary>Whether the thread pool has pending work, such as requests that arrived together. Called from any thread.</summary>
    protected virtual bool IsMoreComing => ThreadPool.PendingWorkItemCount > 0;

    private bool IsEnding => _isClosing || _fault is not null;

    public void Start() => _thread.Start();

    /// <summary>Queues an input for the engine thread.</summary>
    /// <returns>False when the engine is closing; the input will not be handled.</returns>
    public bool Post(IEngineInput<TSelf> input)
    {
        if (!Add(input))
            return false;
        WakeIfDue();
        return true;
    }

    /// <summary>Handles an input on the calling thread if the engine is idle, otherwise in the next turn.</summary>
    /// <param name="input">The input.</param>
    /// <param name="maySync">Whether the caller may block on the disk. Pool threads pass false: the engine thread then syncs, and the turn
    /// queues behind pending pool work so that more inputs can join it.</param>
    /// <returns>False if the engine is closing and will not handle the input.</returns>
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

    /// <summary>Runs a function within a turn. The task completes once its changes are durable.</summary>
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

    /// <summary>Completes pending operations with an unknown outcome and stops the thread.</summary>
    public void Dispose()
    {
        lock (_gate)
            _isClosing = true;
        WakeIfDue();
        if (Thread.CurrentThread == _thread || _thread.ThreadState.HasFlag(ThreadState.Unstarted))
            return;
        if (!_thread.Join(CloseTimeout))
            throw new InvalidOperationException($"The thread '{_name}' did not end within {CloseTimeout.TotalSeconds:0} s.");
    }

    /// <summary>Runs the action once all changes so far are durable. Call it only within a turn.</summary>
    internal void AfterSync(Action action) => _afterSync.Add(action);

    /// <summary>Whether inputs are queued for the next turn. Call it only within a turn.</summary>
    protected bool HasArrived()
    {
        lock (_gate)
            return _arrived.Count > 0 && !_isClosing;
    }

    /// <summary>
    /// Under load, yields before a sync so that other threads can add inputs that share it. With idle cores the yield returns at once. Call
    /// it only within a turn.
    /// </summary>
    /// <param name="unsynced">The number of unsynced changes.</param>
    /// <returns>True if more inputs arrived and the sync should wait for the next turn.</returns>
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

    /// <summary>Called on the engine thread before the first turn.</summary>
    protected virtual void Begin(long now)
    {
    }

    /// <summary>Ends a turn by sending messages and making changes durable.</summary>
    /// <param name="now">The current time.</param>
    /// <param name="maySync">Whether it may block on the disk. If not, changes wait for the next turn, which <see cref="NextWake"/> must
    /// report as due.</param>
    /// <returns>Whether all changes are durable.</returns>
    protected abstract bool Step(long now, bool maySync);

    /// <summary>Completes pending operations after the last turn.</summary>
    /// <param name="left">The inputs that were never handled.</param>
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
            // Stop the node, because it must not promise or accept anything after a failed turn. The data on disk is still consistent.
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

    /// <summary>
    /// Runs a turn on the calling thread, unless one is running. In that case, its thread checks for new inputs when it finishes.
    /// </summary>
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

    /// <summary>Wakes the engine thread if work is due before its planned wake-up and no other thread is running a turn.</summary>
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

    /// <summary>Releases the turn, and takes it again once there is work and no other thread holds it.</summary>
    private bool NextTurn()
    {
        lock (_gate)
            _isTaken = false;
        while (TakeTurnOrSleep() is { } milliseconds)
            _bell.WaitOne(milliseconds);
        _fault?.Throw();
        return !Volatile.Read(ref _isClosing);
    }

    /// <summary>Returns how many milliseconds the engine thread should sleep, or null if it has taken the turn.</summary>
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
