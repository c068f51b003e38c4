using System.Runtime.InteropServices;

namespace ActorDist.Core.Consensus;

/// <summary>How far a disk was, as its node told.</summary>
/// <param name="Incarnation">How often the node was started on it.</param>
/// <param name="Start">A random number of that start: the same count with another one is another life.</param>
/// <param name="Synced">Rises with every change that is on the disk.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct DiskMark(long Incarnation, ulong Start, ulong Synced)
{
    /// <summary>
    /// Why a disk that comes back with this mark has forgotten something, if it was known with another one before; null when it has not. Else it
    /// would vote with a memory that it has not got, or give ballots and dots away a second time.
    /// </summary>
    public string? Lacks(DiskMark known) => this switch
    {
        _ when Incarnation < known.Incarnation =>
            $"it records {Incarnation} starts, but the node has been started {known.Incarnation} times",
        _ when Incarnation == known.Incarnation && Start != known.Start => $"it has been started {known.Incarnation} times already",
        _ when Synced < known.Synced => $"{known.Synced - Synced} changes that were on it are missing",
        _ => null,
    };
}
