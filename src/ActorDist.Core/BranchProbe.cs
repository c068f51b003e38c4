namespace ActorDist.Core;

/// <summary>Marks rare branches, so that a simulation can tell which of them it has reached. It does not affect behaviour.</summary>
internal static class BranchProbe
{
    /// <summary>Only the simulator sets this.</summary>
    public static Action<RareBranch>? Listener { get; set; }

    public static void Reached(RareBranch branch) => Listener?.Invoke(branch);
}

internal enum RareBranch
{
    ProposerBackedOff,
    RegisterForgotOperation,
    TombstoneCollected,
    RegisterRepaired,
    AbandonedTransactionEnded,
    HintDelivered,
    HintReassigned,
    OperationSnapshotInstalled,
    CrdtDeltaStored,
    JournalSwitched,
    JournalReplayed,
    LedgerDroppedEntry,
    LedgerReserved,
    LedgerSettled,
    RequestMovedToAnotherGroup,
    OwnerReportedFullDisk,
    OwnerBypassed,
    CrdtReadOffline,
    CrdtStateSentWhole,
    ShutdownHurried,
    BrokenLinkConfirmed,
    ReportOfCrashedMemberIgnored,
    CollectorOutlivedReplica,
    ForeignHandOverDropped,
    CrdtStoredAfterFullDisk,
    JoinAwaitedLinks,
    LeaveAnnouncedEarly,
    YieldedToQuarantine,
    MinoritiesMet,
    OnlyReplicaAwaitedPeers,
    OutsiderCounted,
    OutsiderGreeted,
    CrashProven,
}
