using System.Runtime.InteropServices;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;

namespace ActorDist.Cluster.Registers.Receipts;

/// <summary>What makes an operation that a client named the same at every node.</summary>
/// <param name="Id">Made of the register and the name.</param>
/// <param name="Request">What it asks for (<see cref="KeyedRequest"/>).</param>
/// <param name="Releases">See <see cref="Command.Releases"/>.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct NamedOperation(OpId Id, ulong Request, long? Releases)
{
    /// <summary>The register's version when <see cref="Releases"/> was read.</summary>
    public long? MinVersion { get; init; }

    /// <summary>The next attempt, after the register asked for a look at the receipts and none was found.</summary>
    public NamedOperation WithoutReceipt(in Outcome lookAgain) =>
        this with { Releases = lookAgain.Releases, MinVersion = lookAgain.RetryFrom ?? 0 };
}
