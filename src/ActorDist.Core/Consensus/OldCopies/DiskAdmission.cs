namespace ActorDist.Core.Consensus.OldCopies;

/// <summary>
/// Decides whether this process may vote with its disk. It is admitted once a majority of the replicas has sent its evidence. It is
/// refused as soon as any node knows of a position that the disk lacks, even long after its admission.
/// </summary>
/// <param name="self">This node's disk.</param>
/// <param name="history">The runs on that disk.</param>
/// <param name="evidence">The saved marks of the other disks.</param>
/// <param name="acceptsLoss">Whether the operator has told this process to vote with whatever the disk has.</param>
internal sealed class DiskAdmission(ReplicaId self, DiskHistory history, DiskEvidence evidence, bool acceptsLoss)
{
    /// <summary>How long a peer's report of another process on this disk delays the admission, in milliseconds.</summary>
    public const long OtherProcessLifetime = 1_000;

    private readonly DiskReturn _confirmations = new(self);
    private long _waitUntil = long.MinValue;
    private KnownMark? _missing;
    private bool _followsAdmitted;

    public DiskEvidence Evidence => evidence;

    /// <summary>Stays true after a later refusal.</summary>
    public bool WasAdmitted { get; private set; }

    /// <summary>What the disk lacks, or null. An old copy stays old, so this refusal must outlast the process.</summary>
    public string? Lacks { get; private set; }

    /// <summary>The address of the process that keeps this replica's vote, or null.</summary>
    public string? YieldsTo { get; private set; }

    public bool IsRefused => Lacks is not null || YieldsTo is not null;

    /// <summary>The marks to pass on. They include the one that this disk lacks, so that every peer can tell the operator.</summary>
    public IEnumerable<KnownMark> Marks
    {
        get
        {
            var others = evidence.Marks.Where(known => known.Disk != self);
            return _missing is null ? others : others.Append(_missing);
        }
    }

    public DiskReport Report(ulong synced) => new(history, synced, WasAdmitted, IsOldCopy: Lacks is not null);

    /// <summary>Takes in what a peer knows.</summary>
    /// <param name="peer">The peer's disk and name.</param>
    /// <param name="report">The peer's report of its own disk.</param>
    /// <param name="marks">The peer's evidence.</param>
    /// <param name="synced">This disk's position, read after the message arrived.</param>
    public void Hear(Member peer, DiskReport report, IEnumerable<KnownMark> marks, ulong synced)
    {
        foreach (var known in marks)
        {
            if (known.Disk == self)
                Check(known, peer.Name, synced);
            else
                evidence.Add(known);
        }

        // If two processes have both been admitted with this disk, each must have the other's writes.
        if (peer.Id != self)
            evidence.Add(peer.Id, report);
        else if (WasAdmitted && report.WasAdmitted)
            Check(new KnownMark(self, report.History.Generation, report.Mark), $"another process named {peer.Name}", synced);
    }

    /// <summary>A process that reopens its admitted disk knows better than any peer what that disk must have.</summary>
    /// <param name="previous">The admission of this process's previous actor system.</param>
    /// <param name="reached">The position at which that one closed the disk.</param>
    /// <param name="synced">This disk's position.</param>
    public void Follow(DiskAdmission previous, ulong reached, ulong synced)
    {
        var wasVoting = !previous.IsRefused && (previous.WasAdmitted || previous._followsAdmitted);
        _followsAdmitted = wasVoting && history.Lacks(previous.Report(reached).Mark, synced) is null;
    }

    /// <summary>Counts a peer that has answered with all of its evidence about this disk.</summary>
    public void Confirm(Member peer) => _confirmations.Hear(peer.Id, peer.Name, lacks: null);

    /// <summary>A peer reaches another process with this disk. That may be a dead predecessor, so this one only waits.</summary>
    public void SuspectOtherProcess(long now) => _waitUntil = now + OtherProcessLifetime;

    /// <summary>Another process with this disk has answered. If neither votes yet, their random start IDs decide which one stays.</summary>
    public void MeetOtherProcess(string address, DiskReport other, long now)
    {
        SuspectOtherProcess(now);
        if (other.IsOldCopy || WasAdmitted)
            return;
        if (other.WasAdmitted || other.Mark.Start < history.Current.Start)
            YieldsTo = address;
    }

    /// <summary>Returns true once, when the process may begin to vote.</summary>
    public bool TryAdmit(Configuration replicas, long now)
    {
        if (WasAdmitted || IsRefused)
            return false;
        var isConfirmed = now >= _waitUntil && _confirmations.IsTrusted(replicas);
        WasAdmitted = acceptsLoss || _followsAdmitted || isConfirmed;
        return WasAdmitted;
    }

    private void Check(KnownMark known, string witness, ulong synced)
    {
        if (acceptsLoss || Lacks is not null || known.Generation < history.Generation)
            return;
        var lacks = known.Generation > history.Generation
            ? "another copy of it was started with accept-loss"
            : history.Lacks(known.Mark, synced);
        if (lacks is null)
            return;
        Lacks = $"{lacks}, according to {witness}";
        _missing = known;
    }
}
