using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Transactions.Refs;

/// <summary>A transaction failed, or its outcome is unknown.</summary>
public sealed class TransactException : Exception
{
    internal TransactException(OutcomeKind outcome, string? name, string message)
        : base(message) => (Outcome, Name) = (outcome, name);

    /// <summary>
    /// Failed means no effect. Unknown means that it may have committed, and a retry is safe only with an idempotency key.
    /// </summary>
    public OutcomeKind Outcome { get; }

    /// <summary>The idempotency key, or null.</summary>
    public string? Name { get; }
}
