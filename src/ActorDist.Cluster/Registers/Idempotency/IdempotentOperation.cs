using System.Runtime.InteropServices;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Acknowledgements;

namespace ActorDist.Cluster.Registers.Idempotency;

/// <summary>Identifies an operation with an idempotency key, identically on every node.</summary>
/// <param name="Id">A hash of the register and the key.</param>
/// <param name="Request">The request's fingerprint (<see cref="KeyedRequest"/>).</param>
/// <param name="Releases">See <see cref="Command.Releases"/>.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct IdempotentOperation(OpId Id, ulong Request, long? Releases)
{
    /// <summary>The register's version when <see cref="Releases"/> was read.</summary>
    public long? MinVersion { get; init; }

    /// <summary>Set if the key is an acknowledged one.</summary>
    public CallAttempt? Attempt { get; init; }

    /// <summary>Builds the next attempt after the register required a receipt lookup that found nothing.</summary>
    public IdempotentOperation WithoutKeyRecord(in Outcome lookAgain) =>
        this with { Releases = lookAgain.Releases, MinVersion = lookAgain.RetryFrom ?? 0 };
}
