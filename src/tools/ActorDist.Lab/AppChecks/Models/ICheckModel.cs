namespace ActorDist.Lab.AppChecks.Models;

/// <summary>What the reads of one key may return. It has no I/O and no clock.</summary>
internal interface ICheckModel
{
    string Claim { get; }

    /// <summary>Whether a read may lag for a while, so that a missing write counts only if it stays missing.</summary>
    bool MayLag { get; }

    Violation? Judge(AuditedKey key);
}

/// <summary>The history of one key at an audit.</summary>
/// <param name="Route">The call that reads it.</param>
/// <param name="Writes">All its writes, including those that began during the audit.</param>
/// <param name="EarlierReads">The reads that began before the audit.</param>
/// <param name="FinalReads">The audit's own reads, at most one for each node.</param>
/// <param name="Cutoff">When the audit began. The final reads must show each write that was acknowledged by then.</param>
internal sealed record AuditedKey(
    string Route,
    IReadOnlyList<CheckedWrite> Writes,
    IReadOnlyList<CheckedRead> EarlierReads,
    IReadOnlyList<CheckedRead> FinalReads,
    double Cutoff)
{
    public IReadOnlyList<CheckedRead> Reads { get; } = [.. EarlierReads, .. FinalReads];

    /// <summary>The checkers count time in whole numbers.</summary>
    public static long Ticks(double seconds) => (long)(seconds * 1e9);
}
