using System.Runtime.InteropServices;

namespace ActorDist.Core.Consensus.OldCopies;

/// <summary>A disk's reported progress, used to detect a rollback.</summary>
/// <param name="Incarnation">The node's start count on this disk.</param>
/// <param name="Start">A random ID that distinguishes two starts with the same count.</param>
/// <param name="Synced">Rises with every durable change.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct DiskMark(long Incarnation, ulong Start, ulong Synced)
{
    /// <summary>
    /// Describes how this disk is behind its previously known progress, or returns null. A rolled-back disk could break promises and reuse
    /// ballots and dots.
    /// </summary>
    public string? Lacks(DiskMark known) => this switch
    {
        _ when Incarnation < known.Incarnation =>
            $"it records {Incarnation} starts, but the node has been started {known.Incarnation} times",
        _ when Incarnation == known.Incarnation && Start != known.Start => $"it has been started {known.Incarnation} times already",
        _ when Synced < known.Synced => $"{known.Synced - Synced} changes that were on it are missing",
        _ => null,
    };

    internal bool IsOfSameRun(DiskMark other) => Incarnation == other.Incarnation && Start == other.Start;
}
