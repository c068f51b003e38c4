using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;

namespace ActorDist.NodeVerification.Workloads;

/// <summary>Counts a workload's comparisons with its reference model, and keeps the first that failed. Thread-safe.</summary>
internal sealed class ModelFindings(ClientHistory history)
{
    private const string Property = "reference-model";
    private const int MostWitnesses = 40;

    private int _checks;
    private Finding? _first;

    public int Checks => _checks;

    public bool HasFailed => _first is not null;

    /// <summary>Records a comparison. The problem is null if it passed.</summary>
    public void Add(string key, long time, string? problem)
    {
        Interlocked.Increment(ref _checks);
        if (problem is not null)
            Interlocked.CompareExchange(ref _first, new Finding(key, time, problem), comparand: null);
    }

    public Judgement Judge(bool isComplete = true)
    {
        var operations = history.Operations;
        var size = new HistorySize(operations.Count, operations.Count(each => each.Outcome == OperationOutcome.Unknown));
        if (_first is not { } first)
        {
            return _checks > 0 && isComplete
                ? Judgement.Held(Property, $"{_checks} answers agree with the model.", size)
                : Judgement.Undecided(Property, UnknownReason.NothingTested, "The workload ended before its answers were compared with the model.", size);
        }

        // Show a read that was polled until a timeout only once in the counterexample.
        var witness = operations.Where(each => string.Equals(each.Key, first.Key, StringComparison.Ordinal) && each.Call <= first.Time)
            .DistinctBy(each => (each.Summary, each.Requests is [var only] && each.Input is null && each.Return < first.Time ? only.At : (object)each.Call))
            .TakeLast(MostWitnesses).Select(each => new WitnessOperation(each.Process, each.Call, each.Return, each.Summary));
        return Judgement.Violated(Property, "wrong-answer", $"{first.Key} at {first.Time / 1e9:0.000} s: {first.Problem}.", [.. witness], size);
    }

    private sealed record Finding(string Key, long Time, string Problem);
}
