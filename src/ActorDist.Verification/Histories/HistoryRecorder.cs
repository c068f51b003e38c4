namespace ActorDist.Verification.Histories;

/// <summary>
/// Records a history. Thread-safe. A process has one open operation at a time. As in Jepsen, an unknown outcome retires the process and its
/// client continues under a new number, because the operation may still take effect later.
/// </summary>
/// <param name="processes">The number of concurrent processes, numbered from 0. A retired process's successor has its number plus
/// this.</param>
/// <typeparam name="TInput">The model's requests.</typeparam>
/// <typeparam name="TOutput">The model's replies.</typeparam>
public sealed class HistoryRecorder<TInput, TOutput>(int processes)
{
    private readonly Lock _lock = new();
    private readonly List<Operation<TInput, TOutput>> _operations = [];
    private readonly Dictionary<int, int> _openOf = [];
    private readonly HashSet<int> _retired = [];

    /// <summary>Operations recorded, open ones included.</summary>
    public int Count
    {
        get
        {
            lock (_lock)
                return _operations.Count;
        }
    }

    /// <summary>Records an invocation. Take the time before sending the request.</summary>
    /// <returns>The operation's number, used to record its outcome.</returns>
    /// <exception cref="ArgumentOutOfRangeException">The process number is negative.</exception>
    /// <exception cref="InvalidOperationException">The process is retired or has an operation open.</exception>
    public int Invoke(int process, string key, TInput input, long time)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(process);
        ArgumentNullException.ThrowIfNull(key);
        lock (_lock)
        {
            if (_retired.Contains(process))
                throw new InvalidOperationException($"Process {process} is retired. Continue as process {process + processes}.");
            if (!_openOf.TryAdd(process, _operations.Count))
                throw new InvalidOperationException($"Process {process} has an operation open.");
            _operations.Add(new Operation<TInput, TOutput>(
                key, process, input, default!, time, Operation<TInput, TOutput>.Never, OperationOutcome.Unknown));
            return _operations.Count - 1;
        }
    }

    /// <summary>Records a success. Take the time after the reply arrives.</summary>
    /// <exception cref="InvalidOperationException">The operation is not open.</exception>
    public void Ok(int operation, TOutput output, long time)
    {
        lock (_lock)
            _operations[operation] = Close(operation) with { Output = output, Return = time, Outcome = OperationOutcome.Ok };
    }

    /// <summary>Records a definite failure: the operation will never take effect.</summary>
    /// <exception cref="InvalidOperationException">The operation is not open.</exception>
    public void Fail(int operation, long time)
    {
        lock (_lock)
            _operations[operation] = Close(operation) with { Return = time, Outcome = OperationOutcome.Failed };
    }

    /// <summary>Records an unknown outcome and retires the process.</summary>
    /// <returns>The process number that the client must use next.</returns>
    /// <exception cref="InvalidOperationException">The operation is not open.</exception>
    public int Unknown(int operation, long time)
    {
        lock (_lock)
        {
            var closed = Close(operation) with { Return = time };
            _operations[operation] = closed;
            _retired.Add(closed.Process);
            return closed.Process + processes;
        }
    }

    /// <summary>Replaces a buffer's contents with the history. Open operations have an unknown outcome.</summary>
    public void CopyTo(ICollection<Operation<TInput, TOutput>> buffer)
    {
        ArgumentNullException.ThrowIfNull(buffer);
        lock (_lock)
        {
            buffer.Clear();
            foreach (var operation in _operations)
                buffer.Add(operation);
        }
    }

    /// <summary>Forgets everything, to record another history.</summary>
    public void Clear()
    {
        lock (_lock)
        {
            _operations.Clear();
            _openOf.Clear();
            _retired.Clear();
        }
    }

    private Operation<TInput, TOutput> Close(int operation)
    {
        var opened = _operations[operation];
        if (!_openOf.TryGetValue(opened.Process, out var open) || open != operation)
            throw new InvalidOperationException($"Operation {operation} of process {opened.Process} is not open.");
        _openOf.Remove(opened.Process);
        return opened;
    }
}
