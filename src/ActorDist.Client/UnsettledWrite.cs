namespace ActorDist.Client;

/// <summary>A write that has no result yet, with the key that makes another attempt safe.</summary>
internal sealed class UnsettledWrite
{
    private static readonly AsyncLocal<UnsettledWrite?> Retried = new();

    private readonly Call _call;

    public UnsettledWrite(Call call, CallKey? key)
    {
        // The program may reuse its buffer.
        _call = call with { Body = call.Body.GetValueOrDefault().ToArray() };
        Key = key;
        key?.KeepOpen();
    }

    public CallKey? Key { get; }

    public bool CanRetry => _call.Repetition != Repetition.Never && Key?.MayBeForgotten != true;

    /// <summary>Returns the write that a call repeats, or null if the program is not inside <see cref="RetryAsync"/>.</summary>
    /// <exception cref="InvalidOperationException">The call is another write.</exception>
    public static UnsettledWrite? RepeatedBy(Call call)
    {
        if (!call.IsWrite || Retried.Value is not { } earlier)
            return null;

        if (call.IsSameRequestAs(earlier._call))
            return earlier;

        throw new InvalidOperationException(
            $"RetryAsync must repeat {earlier._call.Method} {earlier._call.Route} with the same arguments. "
            + $"It got a different request, {call.Method} {call.Route}, and did not send it.");
    }

    /// <summary>Runs the program's call so that it continues this write.</summary>
    public async Task<T> RetryAsync<T>(Func<Task<T>> call)
    {
        if (!CanRetry)
        {
            throw new InvalidOperationException(
                $"{_call.Method} {_call.Route} has no valid idempotency key, so a retry could apply it twice. Read the value first.");
        }

        // The value ends with this method, because .NET restores the caller's context.
        Retried.Value = this;
        try
        {
            return await call();
        }
        catch (NotDoneException failure) when (!failure.MayBeDone)
        {
            // A read before the write has failed, which says nothing about the earlier attempts.
            throw new NotDoneException(failure.Reason, mayBeDone: true) { Write = this };
        }
    }
}
