using System.Runtime.InteropServices;

namespace ActorDist.Core.Transactions;

/// <summary>A register's version and fence when a transaction read it. The transaction can lock it only if both are unchanged.</summary>
/// <param name="Version">Version of the register.</param>
/// <param name="Fence">How often it has denied a transaction.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct Stamp(long Version, long Fence)
{
    /// <summary>
    /// Whether the register was absent. If so, the version may be just one replica's version floor, and a later write can get the same
    /// version.
    /// </summary>
    internal bool WasAbsent { get; init; }
}
