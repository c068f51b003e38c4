using System.Runtime.InteropServices;
namespace ActorDist.Core.StateMachines;

/// <summary>
/// An operation's ID. A register remembers applied IDs, so a retry is not applied again and gets the original reply. Nodes generate IDs
/// with <see cref="OperationIds"/>. A client's idempotency key is hashed to 128 bits that fill both fields.
/// </summary>
/// <param name="Session">Unique for each start of each node.</param>
/// <param name="Sequence">The number within the session, from 1.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct OpId(ulong Session, ulong Sequence)
{
    /// <summary>No identity: only for commands that never change a register.</summary>
    public static OpId None => default;

    /// <inheritdoc/>
    public override string ToString() => $"{Session:x16}:{Sequence}";
}
