using ActorDist.Verification.Histories;

namespace ActorDist.Verification.Models;

/// <summary>A model defined by a function from a state and a request to the next state and the reply.</summary>
/// <param name="initial">The state before the first operation.</param>
/// <param name="step">The next state and the answer. It must not change the state that it is given.</param>
/// <typeparam name="TState">The object's state; compared by its own equality, so use immutable values.</typeparam>
/// <typeparam name="TInput">Requests; compared by their own equality.</typeparam>
/// <typeparam name="TOutput"> Replies, compared by content: arrays and lists in order, sets and dictionaries in any order, records, tuples
/// and plain classes field by field. Any other type that overrides <c>Equals</c> is compared with it. </typeparam>
public sealed class FunctionModel<TState, TInput, TOutput>(TState initial, Func<TState, TInput, (TState Next, TOutput Output)> step)
    : ISequentialModel<TState, TInput, TOutput>
{
    /// <inheritdoc/>
    public TState Initial => initial;

    /// <inheritdoc/>
    public bool Step(in TState state, in Operation<TInput, TOutput> operation, out TState next)
    {
        (next, var output) = step(state, operation.Input);
        return operation.Outcome != OperationOutcome.Ok || EqualityComparer<TOutput>.Default.Equals(output, operation.Output)
            || Structure.AreEqual(output, operation.Output);
    }

    /// <inheritdoc/>
    public bool IsObservation(in Operation<TInput, TOutput> operation) => false;

    /// <inheritdoc/>
    public string DescribeState(in TState state) => $"be {Structure.Describe(state)}";

    /// <inheritdoc/>
    public string DescribeOperation(in Operation<TInput, TOutput> operation) =>
        operation.Outcome == OperationOutcome.Ok
            ? $"{Structure.Describe(operation.Input)} returned {Structure.Describe(operation.Output)}"
            : $"{Structure.Describe(operation.Input)} without a reply";
}
