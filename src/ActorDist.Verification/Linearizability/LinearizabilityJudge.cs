using System.Diagnostics;
using System.Runtime.InteropServices;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Models;

namespace ActorDist.Verification.Linearizability;

/// <summary>
/// Checks linearizability, searching keys in parallel, and explains a violation with a counterexample. Thread-safe. The result is
/// deterministic if only the step budget limits the search.
/// </summary>
/// <param name="model">The sequential model of one key.</param>
/// <param name="budget">The search limits; <see cref="SearchBudget.Default"/> if null.</param>
/// <typeparam name="TState">The model's state.</typeparam>
/// <typeparam name="TInput">The model's requests.</typeparam>
/// <typeparam name="TOutput">The model's replies.</typeparam>
public sealed class LinearizabilityJudge<TState, TInput, TOutput>(
    ISequentialModel<TState, TInput, TOutput> model, SearchBudget? budget = null)
{
    private readonly SearchBudget _budget = budget ?? SearchBudget.Default;

    /// <summary>Checks a history.</summary>
    /// <param name="operations">In any order; those that failed are ignored.</param>
    /// <param name="cancellation">Ends the check as unknown.</param>
    /// <exception cref="ArgumentException">A completed operation returns before its call.</exception>
    public LinearizabilityResult<TInput, TOutput> Judge(
        IReadOnlyList<Operation<TInput, TOutput>> operations, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(operations);
        var started = Stopwatch.GetTimestamp();
        var all = operations is List<Operation<TInput, TOutput>> list ? CollectionsMarshal.AsSpan(list) : operations.ToArray();
        foreach (ref readonly var operation in all)
        {
            if (operation.Outcome == OperationOutcome.Ok && operation.Return < operation.Call)
            {
                throw new ArgumentException(
                    $"An operation of process {operation.Process} returns at {operation.Return}, before its call at {operation.Call}.",
                    nameof(operations));
            }
        }

        var partitions = new KeyPartitions<TInput, TOutput>();
        partitions.Fill(all);
        var found = SearchAll(partitions, cancellation);
        var verdict = found.Length == 0 ? Verdict.Held : found.Max(each => each.Verdict);
        var (judged, unknown) = HistorySize.Of(operations);
        var reason = UnknownReason.None;
        Witness<TInput, TOutput>? witness = null;
        string sentence;
        switch (verdict)
        {
            case Verdict.Violated:
                var violated = Array.FindIndex(found, each => each.Verdict == Verdict.Violated);
                witness = new WitnessReduction<TState, TInput, TOutput>(model)
                    .Reduce(partitions.OperationsOf(violated), found[violated].Impossible, cancellation);
                sentence = ViolationSentence(witness.Impossible, found[violated].PossibleStates);
                if (witness.IsExcerpt)
                    sentence += $" The history is too long to minimize, so only {witness.Operations.Count} operations before that reply are listed.";
                break;
            case Verdict.Unknown:
                var undecided = Array.FindIndex(found, each => each.Verdict == Verdict.Unknown);
                reason = found[undecided].Reason;
                sentence = UnknownSentence(partitions.KeyOf(undecided), found[undecided]);
                break;
            default:
                sentence = $"No violation in {judged} operations on {partitions.Count} keys; {unknown} had an unknown outcome.";
                break;
        }

        return new LinearizabilityResult<TInput, TOutput>(
            verdict, reason, sentence, judged, unknown, partitions.Count, found.Sum(each => each.Steps),
            Stopwatch.GetElapsedTime(started), witness);
    }

    /// <summary>
    /// Searches all keys in parallel. A violation cancels only the keys that come later in the history, so the reported key does not depend
    /// on thread scheduling.
    /// </summary>
    private Found[] SearchAll(KeyPartitions<TInput, TOutput> partitions, CancellationToken cancellation)
    {
        var found = new Found[partitions.Count];
        var parallelism = Math.Max(1, Math.Min(Environment.ProcessorCount, partitions.Count));
        var share = _budget with { MemoryBytes = _budget.MemoryBytes / parallelism };
        var deadline = LinearizabilitySearch<TState, TInput, TOutput>.Deadline(_budget.Time);
        Parallel.For(
            0,
            partitions.Count,
            new ParallelOptions { MaxDegreeOfParallelism = parallelism },
            () => new LinearizabilitySearch<TState, TInput, TOutput>(model),
            (partition, loop, search) =>
            {
                var verdict = search.RunUntil(partitions.OperationsOf(partition), share, deadline, cancellation);
                found[partition] = new Found(
                    verdict, search.Reason, search.ImpossibleOperation, [.. search.PossibleStates], search.Steps);
                if (verdict == Verdict.Violated)
                    loop.Break();
                return search;
            },
            _ => { });
        return found;
    }

    private string ViolationSentence(Operation<TInput, TOutput> impossible, TState[] states)
    {
        const int Listed = 4;
        var possible = string.Join(" or ", states.Take(Listed).Select(state => model.DescribeState(state)));
        var more = states.Length > Listed ? ", or be in other states that do not explain the reply" : "";
        return $"Process {impossible.Process} got an impossible reply{OnKey(impossible.Key)}: {model.DescribeOperation(impossible)} "
            + $"(called at {impossible.Call}, returned at {impossible.Return}), but by then the object could only {possible}{more}.";
    }

    private string UnknownSentence(string key, Found found)
    {
        var spent = found.Reason switch
        {
            UnknownReason.TimeBudget => $"the time budget of {_budget.Time.TotalSeconds:0.###} s was spent",
            UnknownReason.StepBudget => $"the budget of {_budget.Steps} steps per key was spent",
            UnknownReason.MemoryBudget => $"the memory budget of {_budget.MemoryBytes >> 20} MiB was spent",
            _ => "the check was cancelled",
        };
        return $"Undecided: {spent}{OnKey(key)} after {found.Steps} steps.";
    }

    private static string OnKey(string key) => key.Length == 0 ? "" : $" on key \"{key}\"";

    private readonly record struct Found(Verdict Verdict, UnknownReason Reason, int Impossible, TState[] PossibleStates, long Steps);
}
