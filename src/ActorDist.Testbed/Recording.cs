using System.Collections.Concurrent;
using System.Diagnostics;
using ActorDist.Testbed.Checking;
using ActorDist.Testbed.Nodes;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Linearizability;
using ActorDist.Verification.Models;
using ActorDist.Verification.Verdicts;

namespace ActorDist.Testbed;

/// <summary>
/// Records the requests and replies of any client: HTTP, Ask, gRPC. An exception makes the outcome unknown unless you say otherwise.
/// </summary>
/// <remarks>
/// A recording from this constructor uses the cluster that the calling method last started or broke. <see cref="TestedCluster.Record"/>
/// names the cluster instead. Either way, a verdict of held requires a read of every key after the last fault.
/// </remarks>
/// <param name="certainlyNotDone">Selects the errors that prove an operation had no effect. By default none do.</param>
/// <typeparam name="TInput">The request.</typeparam>
/// <typeparam name="TOutput">The reply.</typeparam>
public sealed class Recording<TInput, TOutput>(Predicate<Exception>? certainlyNotDone = null)
{
    private readonly Lock _lock = new();
    private readonly List<Operation<TInput, TOutput>> _operations = [];
    private readonly List<Exception> _errors = [];
    private readonly ConcurrentDictionary<int, string> _nodeOfProcess = [];
    private readonly long _created = Stopwatch.GetTimestamp();
    private int _lastProcess;

    internal TestedCluster? Cluster { get; init; }

    /// <summary>All recorded operations. Those still running have an unknown outcome.</summary>
    public IReadOnlyList<Operation<TInput, TOutput>> Operations
    {
        get
        {
            lock (_lock)
                return [.. _operations];
        }
    }

    /// <summary>How many operations were answered.</summary>
    public int Answered
    {
        get
        {
            lock (_lock)
                return _operations.Count(operation => operation.Outcome == OperationOutcome.Ok);
        }
    }

    /// <summary>The errors, in the order in which they came.</summary>
    public IReadOnlyList<Exception> Errors
    {
        get
        {
            lock (_lock)
                return [.. _errors];
        }
    }

    /// <summary>Runs and records an operation.</summary>
    /// <param name="key">The target object. Each key is checked separately.</param>
    /// <param name="input">The request in the model's terms.</param>
    /// <param name="ask">Sends the request.</param>
    /// <returns>Whether it was answered. If not, the exception is in <see cref="Errors"/>.</returns>
    public Task<bool> TryAsync(string key, TInput input, Func<Task<TOutput>> ask) => RecordAsync(node: null, key, input, ask);

    private async Task<bool> RecordAsync(string? node, string key, TInput input, Func<Task<TOutput>> ask)
    {
        ArgumentNullException.ThrowIfNull(ask);
        int place;
        lock (_lock)
        {
            place = _operations.Count;
            if (node is not null)
                _nodeOfProcess[_lastProcess] = node;

            // Checkers assume that a process is sequential, so each operation gets its own process and is ordered only by time.
            _operations.Add(new Operation<TInput, TOutput>(
                key, _lastProcess++, input, default!, Stopwatch.GetTimestamp(), Operation<TInput, TOutput>.Never, OperationOutcome.Unknown));
        }

        var runs = (Cluster ?? TestedCluster.Current)?.RandomRuns.ToArray() ?? [];
        foreach (var (start, traffic) in runs)
            traffic.Sent(Stopwatch.GetElapsedTime(start));
        try
        {
            var output = await ask();
            foreach (var (start, traffic) in runs)
                traffic.Answered(Stopwatch.GetElapsedTime(start));
            End(operation => operation with { Output = output, Return = Stopwatch.GetTimestamp(), Outcome = OperationOutcome.Ok });
            TestedCluster.Simulator?.Replied();
            return true;
        }
        catch (Exception error)
        {
            End(operation => certainlyNotDone?.Invoke(error) is true ? operation with { Return = Stopwatch.GetTimestamp(), Outcome = OperationOutcome.Failed } : operation);
            lock (_lock)
                _errors.Add(error);
            return false;
        }

        void End(Func<Operation<TInput, TOutput>, Operation<TInput, TOutput>> end)
        {
            lock (_lock)
                _operations[place] = end(_operations[place]);
        }
    }

    /// <summary>Records a request to a given node. The verdict then requires a read from every running node after the last fault.</summary>
    /// <returns>Whether there was an answer.</returns>
    public Task<bool> TryAsync(TestedNode node, string key, TInput input, Func<Task<TOutput>> ask)
    {
        ArgumentNullException.ThrowIfNull(node);
        return RecordAsync(node.Name, key, input, ask);
    }

    /// <summary>Runs any checker. Held becomes unknown, with the reason, if the test did not exercise what the verdict would claim.</summary>
    public Judgement JudgeBy(Func<IReadOnlyList<Operation<TInput, TOutput>>, Judgement> checker)
    {
        ArgumentNullException.ThrowIfNull(checker);
        var operations = Operations;
        return CoverageOf(operations).Apply(checker(operations));
    }

    /// <summary>Checks that each key's history is linearizable under a model.</summary>
    public Judgement Judge<TState>(ISequentialModel<TState, TInput, TOutput> model) =>
        JudgeBy(operations => new LinearizabilityJudge<TState, TInput, TOutput>(model).Judge(operations).ToJudgement(model));

    /// <summary>Checks linearizability against a model given as a function.</summary>
    /// <param name="initial">The state before the first request.</param>
    /// <param name="step">The next state and the answer.</param>
    public Judgement Judge<TState>(TState initial, Func<TState, TInput, (TState Next, TOutput Output)> step) =>
        Judge(new FunctionModel<TState, TInput, TOutput>(initial, step));

    private bool Overlaps((long Start, FaultTraffic Traffic) run) => Stopwatch.GetElapsedTime(run.Start, _created) < run.Traffic.Duration;

    private RunCoverage CoverageOf(IReadOnlyList<Operation<TInput, TOutput>> operations)
    {
        var answered = operations.Where(each => each.Outcome == OperationOutcome.Ok).ToArray();
        var coverage = new RunCoverage().Require(answered.Any(Reads.ShowsState), "No operation returned any state");
        if (answered.Length == 0 || (Cluster ?? TestedCluster.Current) is not { } cluster)
            return coverage;
        cluster.RefreshCounts();
        foreach (var (fault, why) in cluster.Faults.Since(_created))
            coverage = coverage.Fault(fault, tookEffect: why is null, why);
        foreach (var gap in cluster.RandomRuns.Where(Overlaps).Select(run => run.Traffic.Gap).OfType<string>())
            coverage = coverage.Require(met: false, gap);
        var late = Array.FindAll(answered, each => each.Call >= cluster.Faults.LastChange);
        coverage = coverage.AfterHealing(late.Length);
        if (!_nodeOfProcess.IsEmpty)
        {
            coverage = coverage.NodesRead(
                cluster.Nodes.Where(node => node.IsThere).Select(node => node.Name),
                late.Where(Reads.ShowsState).Select(each => _nodeOfProcess.GetValueOrDefault(each.Process)).OfType<string>());
        }

        const int Listed = 5;
        var read = late.Where(Reads.ShowsState).Select(each => each.Key);
        foreach (var key in operations.Select(each => each.Key).Except(read, StringComparer.Ordinal).Take(Listed))
            coverage = coverage.Require(met: false, $"The key \"{key}\" was not read after the last fault");
        foreach (var (nemesis, hasRun) in cluster.Nemeses)
            coverage = coverage.Fault(nemesis, hasRun, "it was never drawn; use a longer time or another seed");
        foreach (var node in cluster.Abandoned())
            coverage = coverage.Require(met: false, $"{node} shut itself down. Call RecoverAsync before the final reads");
        return coverage;
    }
}
