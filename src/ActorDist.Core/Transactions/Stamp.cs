using System.Runtime.InteropServices;

namespace ActorDist.Core.Transactions;

/// <summary>A register's version and fence when a transaction read it. The transaction can lock it only if both are unchanged.</summary>
/// <param name="Version">Version of the register.</param>
/// <param name="Fence">How often it has denied a transaction.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct Stamp(long Version, long Fence)
{
    /// <summary>
    /// The register had no value. Its version may then have been only a replica's version floor, which a value written later can get too.
    /// </summary>
    internal bool WasAbsent { get; init; }
}
