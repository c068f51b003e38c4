using System.Text.Json.Nodes;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Runs;
using ActorDist.Verification.Histories;

namespace ActorDist.NodeVerification.Workloads;

/// <summary>Records the history of a workload's sequential clients. Thread-safe.</summary>
internal sealed class ClientHistory(RunRecorder run, int clients)
{
    private readonly Lock _lock = new();
    private readonly List<ClientOperation> _operations = [];
    private readonly int[] _processOf = [.. Enumerable.Range(0, clients)];
    private readonly Dictionary<string, long> _answeredOf = new(StringComparer.Ordinal);
    private long _lastTime = -1;

    /// <summary>How many clients there are.</summary>
    public int Clients => clients;

    /// <summary>Operations answered so far.</summary>
    public long Answered
    {
        get
        {
            lock (_lock)
                return _answeredOf.Values.Sum();
        }
    }

    /// <summary>Operations of a kind answered so far.</summary>
    public long AnsweredOf(string function)
    {
        lock (_lock)
            return _answeredOf.GetValueOrDefault(function);
    }

    /// <summary>The operations so far, in the order of their calls.</summary>
    public IReadOnlyList<ClientOperation> Operations
    {
        get
        {
            lock (_lock)
                return [.. _operations];
        }
    }

    /// <summary>Executes and records an operation. The key is null if the workload has only one object.</summary>
    public async Task<OperationOutcome> DoAsync(
        int client, string function, string? key, JsonNode? input, Func<Task<(OperationOutcome Outcome, JsonNode? Output)>> ask)
    {
        var operation = Invoke(client, function, key, input);
        RequestTrail.Follow(request =>
        {
            lock (_lock)
                _operations[operation] = _operations[operation] with { Requests = [.. _operations[operation].Requests, (request.Method, request.RequestUri!)] };
        });
        var (outcome, output) = await ask();
        End(client, operation, outcome, output);
        return outcome;
    }

    /// <summary>Records the call of an operation.</summary>
    /// <returns>The index to pass to <see cref="End"/>.</returns>
    public int Invoke(int client, string function, string? key, JsonNode? input)
    {
        lock (_lock)
        {
            _operations.Add(new ClientOperation(_processOf[client], function, key, input, NextTime()));
            return _operations.Count - 1;
        }
    }

    /// <summary>Records a completion. After an unknown outcome, the client continues with a new process number.</summary>
    public void End(int client, int operation, OperationOutcome outcome, JsonNode? output)
    {
        lock (_lock)
        {
            _operations[operation] = _operations[operation] with { Output = output, Return = NextTime(), Outcome = outcome };
            if (outcome == OperationOutcome.Unknown)
                _processOf[client] += clients;
            if (outcome == OperationOutcome.Ok)
                _answeredOf[_operations[operation].Function] = _answeredOf.GetValueOrDefault(_operations[operation].Function) + 1;
        }
    }

    /// <summary>Adds operations that were recorded elsewhere.</summary>
    public void Add(IEnumerable<ClientOperation> operations)
    {
        lock (_lock)
            _operations.AddRange(operations);
    }

    /// <summary>
    /// Returns to the time of a backup. Reads and operations called after <paramref name="lostFrom"/> are dropped. Those that
    /// had not returned by <paramref name="keptUntil"/> get an unknown outcome.
    /// </summary>
    public void Rewind(long keptUntil, long lostFrom)
    {
        lock (_lock)
        {
            _operations.RemoveAll(each => each.Call > lostFrom || each.Function is "read");
            for (var i = 0; i < _operations.Count; i++)
            {
                if (_operations[i] is not { Outcome: OperationOutcome.Ok } operation || operation.Return < keptUntil)
                    continue;
                _operations[i] = operation with { Process = NewProcess(), Outcome = OperationOutcome.Unknown, Output = null };
            }

            _answeredOf.Clear();
            foreach (var (function, count) in _operations.Where(each => each.Outcome == OperationOutcome.Ok)
                .CountBy(each => each.Function, StringComparer.Ordinal))
                _answeredOf[function] = count;
        }
    }

    /// <summary>A process number that no client uses. Call it only while no operation is running.</summary>
    public int NewProcess()
    {
        lock (_lock)
            return (_processOf[0] += 2 * clients) - clients;
    }

    /// <summary>Converts the operations to events. At equal times, calls precede returns.</summary>
    public IReadOnlyList<HistoryEvent> Events()
    {
        var ends = new List<(long Time, bool IsReturn, ClientOperation Operation)>();
        foreach (var operation in Operations)
        {
            ends.Add((operation.Call, false, operation));
            if (operation.Return is { } time)
                ends.Add((time, true, operation));
        }

        return
        [
            .. ends.OrderBy(end => end.Time).ThenBy(end => end.IsReturn).Select((end, index) => new HistoryEvent(
                index, end.Time, end.Operation.Process, end.IsReturn ? TypeOf(end.Operation.Outcome) : EventType.Invoke, end.Operation.Function,
                end.Operation.Key, end is { IsReturn: true, Operation.Outcome: OperationOutcome.Ok } ? end.Operation.Output : end.Operation.Input,
                Error: null)),
        ];
    }

    /// <summary>
    /// Returns a strictly increasing time. In a simulation, a return and the client's next call could otherwise tie and lose their order.
    /// </summary>
    private long NextTime() => _lastTime = Math.Max(_lastTime + 1, run.Now);

    private static EventType TypeOf(OperationOutcome outcome) => outcome switch
    {
        OperationOutcome.Ok => EventType.Ok,
        OperationOutcome.Failed => EventType.Fail,
        _ => EventType.Info,
    };
}
