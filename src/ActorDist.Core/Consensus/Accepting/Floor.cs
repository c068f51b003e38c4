using System.Runtime.InteropServices;

namespace ActorDist.Core.Consensus.Accepting;

/// <summary>
/// A lower bound left by garbage collection. For a register without a record, the acceptor accepts only higher ballots and starts above
/// this version. A late message therefore cannot revive a deleted register or reuse its versions.
/// </summary>
/// <param name="Ballot">Above every ballot used on a collected tombstone.</param>
/// <param name="Version">Not below the version of any collected tombstone.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct Floor(Ballot Ballot, long Version)
{
    /// <summary>The component-wise maximum of two floors.</summary>
    public static Floor Max(Floor left, Floor right) =>
        new(Ballot.Max(left.Ballot, right.Ballot), Math.Max(left.Version, right.Version));
}
