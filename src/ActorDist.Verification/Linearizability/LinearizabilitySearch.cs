using System.Diagnostics;
using System.Runtime.InteropServices;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Models;

namespace ActorDist.Verification.Linearizability;

/// <summary>
/// The linearizability search of Wing and Gong (1993), as improved by Lowe (2017), for one key. It tries each operation that may come next,
/// memoizes configurations, and backtracks at the first return that it cannot explain. It is single-threaded and deterministic. An instance
/// reuses its buffers, so checking many small histories allocates very little.
/// </summary>
/// <remarks>
/// It adds four reductions that preserve the verdict. A matching observation is linearized immediately and never reconsidered. Unknown
/// operations are tried after completed ones, and only if they change the state. Identical unknown requests are tried in call order. A
/// configuration is pruned if an equivalent one used fewer unknown operations.
/// </remarks>
/// <typeparam name="TState">The model's state.</typeparam>
/// <typeparam name="TInput">The model's requests.</typeparam>
/// <typeparam name="TOutput">The model's replies.</typeparam>
internal sealed class LinearizabilitySearch<TState, TInput, TOutput>
{
    private const int StepsBetweenClockReads = 256;
    private const int MostReportedStates = 5;

    private readonly ISequentialModel<TState, TInput, TOutput> _model;
    private readonly EventList _events = new();
    private readonly UnknownOperations<TInput> _unknown;
    private readonly ConfigurationMemo<TState> _memo = new();
    private readonly List<TState> _blockedStates = [];
    private Frame[] _stack = new Frame[32];
    private int _unreported;
    private int _remaining;
    private int _depth;
    private int _furthest;
    private int _position;
    private int _nextUnknown;
    private int _untilClockRead;
    private ulong _completedHash;
    private TState _state;

    /// <summary>A search for one model.</summary>
    public LinearizabilitySearch(ISequentialModel<TState, TInput, TOutput> model)
    {
        ArgumentNullException.ThrowIfNull(model);
        _model = model;
        _state = model.Initial;
        _unknown = new UnknownOperations<TInput>(_events);
    }

    /// <summary>Why the last <see cref="Run"/> answered unknown.</summary>
    public UnknownReason Reason { get; private set; }

    /// <summary>Model steps taken by the last <see cref="Run"/>.</summary>
    public long Steps { get; private set; }

    /// <summary>
    /// The index of the operation with the impossible reply in the input of <see cref="Run"/>, or -1 without a violation. Its return is the
    /// earliest event that no linearization can explain, taking later replies into account.
    /// </summary>
    public int ImpossibleOperation { get; private set; }

    /// <summary>After a violation: up to five of the states the object could have been in when the impossible reply arrived.</summary>
    public IReadOnlyList<TState> PossibleStates => _blockedStates;

    /// <summary>Checks the history of one key. Operations that failed are ignored.</summary>
    /// <param name="operations">In any order. Keys are not looked at.</param>
    /// <param name="budget">The search limits.</param>
    /// <param name="cancellation">Ends the search with <see cref="UnknownReason.Cancelled"/>.</param>
    /// <exception cref="ArgumentException">A completed operation returns before its call.</exception>
    public Verdict Run(
        ReadOnlySpan<Operation<TInput, TOutput>> operations, SearchBudget budget, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(budget);
        return RunUntil(operations, budget, Deadline(budget.Time), cancellation);
    }

    internal static long Deadline(TimeSpan time)
    {
        var now = SearchClock.Now;
        var ticks = time.TotalSeconds * Stopwatch.Frequency;
        return ticks >= long.MaxValue - now ? long.MaxValue : now + (long)ticks;
    }

    internal Verdict RunUntil(
        ReadOnlySpan<Operation<TInput, TOutput>> operations, SearchBudget budget, long deadline, CancellationToken cancellation)
    {
        Begin(operations);
        while (_remaining > 0)
        {
            if (TryFindStep(operations, out var step, out var next))
            {
                Advance(operations, step, next);
            }
            else if (!TryGoBack(operations))
            {
                ImpossibleOperation = _events.OperationAt(_furthest);
                return Verdict.Violated;
            }

            if (!WithinBudget(budget, deadline, cancellation))
                return Verdict.Unknown;
        }

        ReportProgress(budget);
        _blockedStates.Clear();
        return Verdict.Held;
    }

    /// <summary>A well-mixed number for an operation (splitmix64), so that the hash of a set is the exclusive or of its members.</summary>
    private static ulong HashOf(int operation)
    {
        var hash = ((ulong)operation + 1) * 0x9E3779B97F4A7C15UL;
        hash = (hash ^ (hash >> 30)) * 0xBF58476D1CE4E5B9UL;
        hash = (hash ^ (hash >> 27)) * 0x94D049BB133111EBUL;
        return hash ^ (hash >> 31);
    }

    private void Begin(ReadOnlySpan<Operation<TInput, TOutput>> operations)
    {
        Steps = 0;
        Reason = UnknownReason.None;
        ImpossibleOperation = -1;
        _untilClockRead = 1;
        if (_stack.Length < operations.Length)
            _stack = new Frame[operations.Length];
        _blockedStates.Clear();
        _memo.Reset(operations.Length);
        _unknown.Clear();
        _unreported = _remaining = Sort(operations);
        _state = _model.Initial;
        _completedHash = 0;
        _depth = 0;
        _furthest = 0;
        _position = _events.First;
        _nextUnknown = 0;
    }

    /// <summary>Finds the next operation that can be linearized here and leads to a configuration not seen before.</summary>
    private bool TryFindStep(ReadOnlySpan<Operation<TInput, TOutput>> operations, out Frame step, out TState next)
    {
        step = default;
        next = _state;
        if (_position == _events.First && FindObservation(operations) is { } observation)
        {
            step = new Frame(_state, observation, _position, NextUnknown: 0, IsForced: true);
            return TryVisit(observation, isUnknown: false, next);
        }

        for (; !_events.IsReturn(_position); _position = _events.After(_position))
        {
            var candidate = _events.OperationAt(_position);
            Steps++;
            if (_model.Step(_state, operations[candidate], out next) && TryVisit(candidate, isUnknown: false, next))
            {
                step = new Frame(_state, candidate, _position, NextUnknown: 0, IsForced: false);
                return true;
            }
        }

        if (_nextUnknown == 0)
            NoteBlocked();
        return TryFindUnknownStep(operations, out step, out next);
    }

    /// <summary>A pending observation that fits the state. Taking it before any write avoids most backtracking.</summary>
    private int? FindObservation(ReadOnlySpan<Operation<TInput, TOutput>> operations)
    {
        for (var position = _events.First; !_events.IsReturn(position); position = _events.After(position))
        {
            ref readonly var operation = ref operations[_events.OperationAt(position)];
            if (!_model.IsObservation(operation))
                continue;
            Steps++;
            if (_model.Step(_state, operation, out var next) && EqualityComparer<TState>.Default.Equals(_state, next))
                return _events.OperationAt(position);
        }

        return null;
    }

    /// <summary>Finds a step among the unknown operations that were called before the blocking return.</summary>
    private bool TryFindUnknownStep(ReadOnlySpan<Operation<TInput, TOutput>> operations, out Frame step, out TState next)
    {
        step = default;
        next = _state;
        for (; _unknown.BeginsBefore(_nextUnknown, _position); _nextUnknown++)
        {
            var candidate = _unknown.Peek(_nextUnknown);
            if (candidate == UnknownOperations<TInput>.None || _events.CallOf(candidate) > _position)
                continue;
            Steps++;
            if (_model.Step(_state, operations[candidate], out next)
                && !EqualityComparer<TState>.Default.Equals(_state, next)
                && TryVisit(candidate, isUnknown: true, next))
            {
                step = new Frame(_state, candidate, _position, _nextUnknown + 1, IsForced: false);
                return true;
            }
        }

        return false;
    }

    private void Advance(ReadOnlySpan<Operation<TInput, TOutput>> operations, in Frame step, in TState next)
    {
        _stack[_depth++] = step;
        if (operations[step.Operation].Outcome == OperationOutcome.Ok)
        {
            _completedHash ^= HashOf(step.Operation);
            _events.Lift(step.Operation);
            _remaining--;
        }
        else
        {
            _unknown.Take(step.NextUnknown - 1);
        }

        _state = next;
        _position = _events.First;
        _nextUnknown = 0;
    }

    /// <summary>Backtracks to the last step with alternatives. Returns false if there is none.</summary>
    private bool TryGoBack(ReadOnlySpan<Operation<TInput, TOutput>> operations)
    {
        Frame step;
        do
        {
            if (_depth == 0)
                return false;
            step = _stack[--_depth];
            _memo.Leave();
            if (operations[step.Operation].Outcome == OperationOutcome.Ok)
            {
                _completedHash ^= HashOf(step.Operation);
                _events.Unlift(step.Operation);
                _remaining++;
            }
            else
            {
                _unknown.PutBack(step.NextUnknown - 1, step.Operation);
            }
        }
        while (step.IsForced);

        _state = step.State;
        _nextUnknown = step.NextUnknown;
        _position = _nextUnknown == 0 ? _events.After(step.Position) : step.Position;
        return true;
    }

    /// <summary>Fills the event list and the unknown operations; returns how many operations completed.</summary>
    private int Sort(ReadOnlySpan<Operation<TInput, TOutput>> operations)
    {
        var completed = 0;
        for (var index = 0; index < operations.Length; index++)
        {
            ref readonly var operation = ref operations[index];
            if (operation.Outcome == OperationOutcome.Ok)
            {
                if (operation.Return < operation.Call)
                {
                    throw new ArgumentException(
                        $"Operation {index} returns at {operation.Return}, before its call at {operation.Call}.", nameof(operations));
                }

                completed++;
            }
            else if (operation.Outcome == OperationOutcome.Unknown && !_model.IsObservation(operation))
            {
                _unknown.Add(index);
            }
        }

        _events.Fill(operations);
        _unknown.Order(operations);
        return completed;
    }

    private bool TryVisit(int operation, bool isUnknown, in TState next) =>
        _memo.TryEnter(operation, isUnknown, isUnknown ? _completedHash : _completedHash ^ HashOf(operation), next, _model.HeapBytes(next));

    private void ReportProgress(SearchBudget budget)
    {
        if (_remaining >= _unreported)
            return;
        budget.Progress?.Invoke(_unreported - _remaining);
        _unreported = _remaining;
    }

    private void NoteBlocked()
    {
        if (_position > _furthest)
        {
            _furthest = _position;
            _blockedStates.Clear();
        }

        if (_position == _furthest && _blockedStates.Count < MostReportedStates && !_blockedStates.Contains(_state))
            _blockedStates.Add(_state);
    }

    private bool WithinBudget(SearchBudget budget, long deadline, CancellationToken cancellation)
    {
        if (Steps > budget.Steps)
            Reason = UnknownReason.StepBudget;
        else if (_memo.Bytes > budget.MemoryBytes)
            Reason = UnknownReason.MemoryBudget;
        else if (--_untilClockRead <= 0)
        {
            _untilClockRead = StepsBetweenClockReads;
            ReportProgress(budget);
            if (cancellation.IsCancellationRequested)
                Reason = UnknownReason.Cancelled;
            else if (SearchClock.Now > deadline)
                Reason = UnknownReason.TimeBudget;
        }

        return Reason == UnknownReason.None;
    }

    [StructLayout(LayoutKind.Auto)]
    private readonly record struct Frame(TState State, int Operation, int Position, int NextUnknown, bool IsForced);
}
