namespace ActorDist.Core.Consensus.OldCopies;

/// <summary>A process's description of its own disk.</summary>
/// <param name="History">The runs on that disk.</param>
/// <param name="Synced">The current write position.</param>
/// <param name="WasAdmitted">Whether the process has been allowed to vote. Only then can it have acknowledged writes.</param>
/// <param name="IsOldCopy">Whether it has learned that its disk lacks an announced position.</param>
internal sealed record DiskReport(DiskHistory History, ulong Synced, bool WasAdmitted, bool IsOldCopy)
{
    public DiskMark Mark => History.Current with { Synced = Synced };
}

/// <summary>A position that a disk reached while it was voting.</summary>
internal sealed record KnownMark(ReplicaId Disk, long Generation, DiskMark Mark);
