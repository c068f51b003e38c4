namespace ActorDist.Client;

/// <summary>No node completed the request within <see cref="ClientOptions.Patience"/>.</summary>
/// <param name="message">The last node's error.</param>
/// <param name="mayBeDone">Whether the request may have taken effect, or still may.</param>
public sealed class NotDoneException(string message, bool mayBeDone)
    : Exception(mayBeDone ? $"It may or may not have been done: {message}" : $"It was certainly not done: {message}")
{
    /// <summary>Whether the request may have taken effect, or still may.</summary>
    public bool MayBeDone => mayBeDone;

    /// <summary>Whether <see cref="RetryAsync{T}"/> is possible. It is not if a write without an idempotency key may be done.</summary>
    public bool CanRetry => Write?.CanRetry ?? true;

    internal string Reason { get; } = message;

    /// <summary>Null if the program can safely make the call again as a new one.</summary>
    internal UnsettledWrite? Write { get; init; }

    /// <summary>
    /// Makes the failed call again, so that it applies at most once. If a node has seen it, the retry has the original idempotency key, and
    /// returns the original result. That key is valid for at least 7 minutes from the first attempt. Later, the outcome may stay unknown.
    /// </summary>
    /// <param name="call">The same call with the same arguments, such as <c>() => cluster.Registers.IncrementAsync("visits")</c>.</param>
    /// <returns>The call's result.</returns>
    /// <exception cref="NotDoneException">The call has failed again. This exception can be retried too.</exception>
    /// <exception cref="InvalidOperationException">The call is a different write, or <see cref="CanRetry"/> is false.</exception>
    public Task<T> RetryAsync<T>(Func<Task<T>> call)
    {
        ArgumentNullException.ThrowIfNull(call);
        return Write is null ? call() : Write.RetryAsync(call);
    }

    /// <summary>Makes a failed call without a result again. See <see cref="RetryAsync{T}"/>.</summary>
    /// <param name="call">The same call with the same arguments.</param>
    public Task RetryAsync(Func<Task> call)
    {
        ArgumentNullException.ThrowIfNull(call);
        return RetryAsync(async () =>
        {
            await call();
            return true;
        });
    }
}
