namespace ActorDist.Verification.Histories;

/// <summary>One operation of a history: its request, reply and times.</summary>
/// <param name="Key">The target object. Histories are checked per key.</param>
/// <param name="Process">The non-negative ID of the single-threaded client.</param>
/// <param name="Input">The request.</param>
/// <param name="Output">The reply. Valid only if <paramref name="Outcome"/> is <see cref="OperationOutcome.Ok"/>.</param>
/// <param name="Call">The invocation time on the recorder's monotonic clock, in any unit.</param>
/// <param name="Return">When the reply arrived or the caller gave up, or <see cref="Never"/> if it is still waiting. Checkers use it only
/// for <see cref="OperationOutcome.Ok"/>.</param>
/// <param name="Outcome">How the operation ended.</param>
/// <typeparam name="TInput">The model's requests.</typeparam>
/// <typeparam name="TOutput">The model's replies.</typeparam>
public readonly record struct Operation<TInput, TOutput>(
    string Key, int Process, TInput Input, TOutput Output, long Call, long Return, OperationOutcome Outcome)
{
    /// <summary>The return time of an operation whose caller still waits.</summary>
    public const long Never = long.MaxValue;

    /// <summary>The same request with its reply forgotten: it may take effect at any time after its call, or never.</summary>
    public Operation<TInput, TOutput> AsUnknown() => this with { Output = default!, Return = Never, Outcome = OperationOutcome.Unknown };
}
