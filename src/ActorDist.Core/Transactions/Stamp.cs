using System.Runtime.InteropServices;

namespace ActorDist.Core.Transactions;

/// <summary>
/// A register as a transaction saw it. It can be locked for the transaction only while both numbers stand.
/// </summary>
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
