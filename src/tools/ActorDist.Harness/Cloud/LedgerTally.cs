namespace ActorDist.Harness.Cloud;

/// <summary>Counts one group's servers in the cloud's ledger, and those that the cloud itself has spoiled.</summary>
internal sealed record LedgerTally(int Created, int Deleted)
{
    /// <summary>Servers that a fault hit, or that the operator deleted. Each can explain one more creation and one more deletion.</summary>
    public int Spoiled { get; init; }

    /// <summary>The spoiled servers that still exist.</summary>
    public int SpoiledExisting { get; init; }

    /// <summary>The existing servers whose build was stalled. A group gives up on such a build only after an hour.</summary>
    public int Stuck { get; init; }

    /// <summary>Servers that exist only because the cloud did not carry out their removal.</summary>
    public int Undeleted { get; init; }

    public int Existing => Created - Deleted;

    public static LedgerTally Of(IReadOnlyList<LedgerEntry> ledger)
    {
        var deleted = Servers(entry => entry.Action is "deleted");
        var spoiled = Servers(entry => entry is { Action: "faulted" } or { Action: "deleted", Epoch: 0 });
        return new LedgerTally(Servers(entry => entry.Action is "created").Count, deleted.Count)
        {
            Spoiled = spoiled.Count,
            SpoiledExisting = spoiled.Count(server => !deleted.Contains(server)),
            Stuck = Servers(entry => entry is { Action: "faulted", Detail: "stuck" }).Count(server => !deleted.Contains(server)),
            Undeleted = Servers(IsFailedRemoval).Count(server => !deleted.Contains(server)),
        };

        HashSet<string> Servers(Func<LedgerEntry, bool> matches) =>
            ledger.Where(matches).Select(entry => entry.Server).ToHashSet(StringComparer.Ordinal);
    }

    /// <summary>Whether this fault can take a group above its size. A broken server cannot, because it is deleted first.</summary>
    public static bool ExplainsSurplus(LedgerEntry entry) =>
        IsFailedRemoval(entry) || entry is { Action: "faulted", Detail: "twice" or "listed-late" };

    /// <summary>Whether the cloud has the servers of a group of this size.</summary>
    public bool Matches(int size) => Existing - Undeleted <= size && size <= Existing;

    /// <summary>Whether the group has done all that it can.</summary>
    /// <param name="size">The group's desired size.</param>
    /// <param name="active">The active servers that it reports.</param>
    /// <param name="isBlocked">Whether a cloud fault is still on, or the group reports an error.</param>
    public bool IsSettled(int size, int active, bool isBlocked)
    {
        var inactive = size - active;
        if (inactive < 0)
            return false;
        if (isBlocked)
            return Matches(size) && inactive <= SpoiledExisting;

        return Existing == size && inactive <= Stuck;
    }

    private static bool IsFailedRemoval(LedgerEntry entry) => entry is { Action: "faulted", Detail: "half-deleted" or "refused" };
}
