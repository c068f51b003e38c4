using System.Runtime.InteropServices;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Models.CasRegister;

namespace ActorDist.Harness.Runs;

/// <summary>Records one store's client history and its availability on each side of the cluster. Thread-safe.</summary>
/// <param name="run">The run.</param>
/// <param name="store">The store's name.</param>
/// <param name="clients">How many clients work at once; they are processes 0, 1 and so on.</param>
/// <param name="sideOf">The side of the cluster on which a node is.</param>
internal sealed class StoreHistory(RunRecorder run, string store, int clients, Func<string, string> sideOf)
{
    private readonly Lock _lock = new();
    private readonly HistoryRecorder<CasRegisterInput, CasRegisterOutput> _history = new(clients);
    private readonly Dictionary<(string Phase, string Side), int[]> _ends = [];
    private readonly StaleReads _staleReads = new();

    /// <summary>The store's name.</summary>
    public string Store => store;

    /// <summary>How many clients work at once.</summary>
    public int Clients => clients;

    /// <summary>Outcome counts by phase and side.</summary>
    public IReadOnlyList<Availability> Availability
    {
        get
        {
            lock (_lock)
                return [.. _ends.Select(each => new Availability(store, each.Key.Phase, each.Key.Side, each.Value[0], each.Value[1], each.Value[2]))];
        }
    }

    /// <summary>Executes and records an operation.</summary>
    /// <returns>The client's next process number, the outcome and the reply.</returns>
    public async Task<(int Process, OperationOutcome Outcome, CasRegisterOutput Output)> DoAsync(
        int process,
        string node,
        string key,
        CasRegisterInput input,
        Func<Task<(OperationOutcome Outcome, CasRegisterOutput Output)>> ask)
    {
        var (phase, began) = (run.CurrentPhase, run.Now);
        var operation = _history.Invoke(process, key, input, began);
        var (outcome, output) = await ask();
        switch (outcome)
        {
            case OperationOutcome.Ok:
                _history.Ok(operation, output, run.Now);
                break;
            case OperationOutcome.Failed:
                _history.Fail(operation, run.Now);
                break;
            default:
                process = _history.Unknown(operation, run.Now);
                break;
        }

        var seen = new SeenOperation(store, node, key, input, outcome, output, began, run.Now);
        lock (_lock)
            seen = seen with { IsStale = _staleReads.Take(seen) };
        run.Timeline.Add(seen.ToMark());
        run.Seen?.Invoke(seen);

        // Do not attribute an operation that spans two phases to either, because it says nothing about their availability.
        phase = string.Equals(phase, run.CurrentPhase, StringComparison.Ordinal) ? phase : RunRecorder.AcrossPhases;
        lock (_lock)
        {
            ref var ends = ref CollectionsMarshal.GetValueRefOrAddDefault(_ends, (phase, sideOf(node)), out _);
            ends ??= new int[3];
            ends[outcome switch { OperationOutcome.Ok => 0, OperationOutcome.Failed => 1, _ => 2 }]++;
        }

        return (process, outcome, output);
    }

    /// <summary>The operations so far.</summary>
    public IReadOnlyList<Operation<CasRegisterInput, CasRegisterOutput>> Operations()
    {
        List<Operation<CasRegisterInput, CasRegisterOutput>> operations = [];
        _history.CopyTo(operations);
        return operations;
    }

    /// <summary>The operations so far as events. A CAS that found another value differs from one that did not run by its error.</summary>
    public IReadOnlyList<HistoryEvent> Events()
    {
        var operations = Operations();
        var mismatches = operations.Where(each => each is { Outcome: OperationOutcome.Ok, Output.Succeeded: false })
            .Select(each => (each.Process, (long?)each.Return))
            .ToHashSet();
        var events = EventHistory.FromOperations(operations, new CasRegisterCodec(FailedCas.ByError, NilRead.Observation));
        return [.. events.Select(each => IsMismatch(each) ? each with { Error = CasRegisterCodec.MismatchError } : each)];

        bool IsMismatch(HistoryEvent each) => each.Type == EventType.Fail && mismatches.Contains((each.Process, each.Time));
    }
}
