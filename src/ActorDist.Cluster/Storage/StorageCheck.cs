using ActorDist.Cluster.Storage.Journaling;

namespace ActorDist.Cluster.Storage;

/// <summary>
/// Looks at a storage's files before RocksDB does, which would take what is missing for what never was, and remove the files that it then has no
/// use for. So a storage that is refused is left as it was found.
/// </summary>
internal static class StorageCheck
{
    private const string Current = "CURRENT";

    /// <summary>Refuses a storage that lacks something that was on disk.</summary>
    /// <param name="path">Its directory.</param>
    /// <param name="settings">RocksDB's option string.</param>
    /// <param name="mark">How far it was synced.</param>
    /// <param name="journal">What its journal holds.</param>
    /// <param name="acceptsLoss">Whether what is left is all that there is from now on.</param>
    /// <returns>The sequence number of the last change in the write-ahead logs, or 0 if they hold none.</returns>
    /// <exception cref="DataDirectoryException">It is damaged, or something is missing; the message says what.</exception>
    public static ulong Verify(string path, string settings, SyncedMark mark, JournalRemains journal, bool acceptsLoss)
    {
        var isMade = File.Exists(Path.Combine(path, Current));
        var synced = Math.Max(mark.Sequence, journal.Last);
        if (!isMade && (synced > 0 || Directory.EnumerateFiles(path, "MANIFEST-*").Any()))
        {
            throw new DataDirectoryException(
                $"The storage {path} has lost its file {Current}, without which nothing in it can be read: {DiskAdvice.StartEmpty}.");
        }

        // Usually the last change is still in the log. Where it is in a table file, RocksDB itself must say how far it comes.
        var (logged, damage) = LogFileCheck.Verify(path);
        var last = logged;
        if (damage is not null)
        {
            // Where the journal goes on from what stands before it, that write was settling the journal, which still has all of it.
            last = Math.Max(last, RocksDbDatabase.LastSequence(path, RocksDbSettings.UpToDamage(settings)));
            if (journal.Reach(last) == last || journal.Reach(last) < synced)
                throw damage.Refusal();
            damage.CutOff();
        }

        if (journal.Reach(last) >= synced || !isMade)
            return logged;
        last = journal.Reach(Math.Max(last, RocksDbDatabase.LastSequence(path, settings)));
        if (last >= synced)
            return logged;
        if (acceptsLoss)
        {
            mark.Reset(last);
            return logged;
        }

        var cause = journal.Broken ?? "a log file was deleted or truncated (*.log, *.journal), or the files are an older copy";
        throw new DataDirectoryException(
            $"The storage {path} lacks the last {synced - last} changes that were on disk: {cause}. The node will not start, because they "
            + $"include acknowledged writes. To recover, {DiskAdvice.StartEmptyOrAccept}.");
    }
}
