using System.Runtime.InteropServices;
using static ActorDist.Core.Consensus.RegisterProtocol;

namespace ActorDist.Core.Consensus.Repair;

/// <summary>The messages of <see cref="ReplicaRepair"/>.</summary>
internal static class RepairProtocol
{
    /// <summary>When a question was asked. The answer repeats it, which proves that the answer is not older.</summary>
    [StructLayout(LayoutKind.Auto)]
    public readonly record struct Stamp(long Incarnation, long At);

    public abstract record RepairMessage(Stamp Asked) : Message;

    /// <summary>Asks for a <see cref="Digest"/>. <paramref name="Root"/> is the hash of all of the sender's registers.</summary>
    public sealed record AskDigest(Stamp Asked, ulong Root) : RepairMessage(Asked);

    /// <summary>The sender's number of registers and the hashes of its buckets. The hashes are omitted if the roots were equal.</summary>
    public sealed record Digest(Stamp Asked, long Registers, IReadOnlyList<ulong> Buckets) : RepairMessage(Asked);

    /// <summary>Asks for the registers of a key range, except those whose hashes are in <paramref name="Held"/>.</summary>
    public sealed record AskDifference(Stamp Asked, RegisterKey? After, RegisterKey? Through, IReadOnlyList<ulong> Held)
        : RepairMessage(Asked);

    /// <summary>The answer to <see cref="AskDifference"/>. It may end before the range does. Its states are durable.</summary>
    public sealed record Difference(Stamp Asked, Page Page) : RepairMessage(Asked);
}
