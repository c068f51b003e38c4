using ActorDist.Verification.Judgements;
using ActorDist.Verification.Linearizability.Zones;
using ActorDist.Verification.Models.CasRegister;
using ActorDist.Verification.Verdicts;
using Operation = ActorDist.Verification.Histories.Operation<
    ActorDist.Verification.Models.CasRegister.CasRegisterInput,
    ActorDist.Verification.Models.CasRegister.CasRegisterOutput>;

namespace ActorDist.Verification.Linearizability;

/// <summary>
/// Checks linearizability of registers with two independent checkers: the search and, if writes are unique, the zone checker.
/// If they disagree, the verdict is unknown and says so.
/// </summary>
/// <example>
/// A read that misses a write which had returned before it began:
/// <code>
/// var recorder = new HistoryRecorder&lt;CasRegisterInput, CasRegisterOutput&gt;(processes: 2);
/// var write = recorder.Invoke(process: 0, key: "x", CasRegisterInput.Write(1), time: 10);
/// recorder.Ok(write, CasRegisterOutput.Done, time: 20);
/// var read = recorder.Invoke(process: 1, key: "x", CasRegisterInput.Read(), time: 30);
/// recorder.Ok(read, CasRegisterOutput.Found(null), time: 40);
/// List&lt;Operation&lt;CasRegisterInput, CasRegisterOutput&gt;&gt; history = [];
/// recorder.CopyTo(history);
/// var judgement = new RegisterJudge().Judge(history); // Violated, with both operations as the counterexample
/// </code>
/// </example>
/// <param name="initial">The value before the history, null for none.</param>
/// <param name="budget">The search limits; <see cref="SearchBudget.Default"/> if null.</param>
public sealed class RegisterJudge(long? initial = null, SearchBudget? budget = null)
{
    private readonly CasRegisterModel _model = new(initial);

    /// <summary>Checks a history.</summary>
    /// <param name="operations">In any order; those that failed are ignored.</param>
    /// <param name="cancellation">Ends the search as unknown; the zones then answer alone.</param>
    /// <exception cref="ArgumentException">A completed operation returns before its call.</exception>
    public Judgement Judge(IReadOnlyList<Operation> operations, CancellationToken cancellation = default)
    {
        var search = new LinearizabilityJudge<long?, CasRegisterInput, CasRegisterOutput>(_model, budget)
            .Judge(operations, cancellation).ToJudgement(_model);
        return SecondOpinion.Combine(search, "the search", new ZoneJudge(initial).Judge(operations), "the zone checker");
    }
}
