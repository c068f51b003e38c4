using System.Collections.Immutable;

namespace ActorDist.Core.Consensus.OldCopies;

/// <summary>
/// The recent runs of a node on one disk. A run is one process, from its start to its end. A copy of the disk can raise its start count and
/// its write position, but it can never change where its earlier runs ended.
/// </summary>
/// <param name="Generation">Rises each time an operator accepts a loss. Marks of earlier generations prove nothing.</param>
/// <param name="Starts">The position of each run before its first write, oldest first. The last one is the current run.</param>
internal sealed record DiskHistory(long Generation, ImmutableArray<DiskMark> Starts)
{
    public const int MaxRuns = 256;

    public DiskMark Current => Starts[^1];

    /// <summary>Every run from this start count on is listed. Earlier ones were dropped, or ran a release that records none.</summary>
    public long CompleteFrom { get; init; }

    public DiskHistory With(DiskMark start)
    {
        if (Starts.Length < MaxRuns)
            return this with { Starts = Starts.Add(start) };
        return this with { Starts = [.. Starts[1..], start], CompleteFrom = Math.Max(CompleteFrom, Starts[1].Incarnation) };
    }

    /// <summary>
    /// Describes what this disk lacks of a position that it has announced, or returns null if it has everything. The age of the
    /// announcement does not matter, so a late message never refuses a correct disk.
    /// </summary>
    /// <param name="announced">A mark of this generation.</param>
    /// <param name="synced">The write position of the current run.</param>
    public string? Lacks(DiskMark announced, ulong synced)
    {
        var isListed = Starts.Any(announced.IsOfSameRun);
        if (!isListed && announced.Incarnation >= CompleteFrom)
            return $"the node's start number {announced.Incarnation} was on another copy";

        // The next start shows where the announced run ended, even if that run is not listed.
        var next = Starts.FirstOrDefault(start => start.Incarnation > announced.Incarnation, Current with { Synced = synced });
        return next.Lacks(announced);
    }
}
