using ActorDist.Cluster.Storage.Journaling;

namespace ActorDist.Cluster.Storage;

/// <summary>
/// Checks a storage's files before RocksDB opens them. RocksDB would treat missing data as never written, and delete the files that it no
/// longer needs. Checking first leaves a rejected storage untouched.
/// </summary>
internal static class StorageCheck
{
    private const string Current = "CURRENT";

    /// <summary>Rejects a storage that has lost synced writes.</summary>
    /// <param name="path">The storage directory.</param>
    /// <param name="settings">RocksDB's option string.</param>
    /// <param name="mark">The last synced sequence number.</param>
    /// <param name="journal">The records left in the journal.</param>
    /// <param name="acceptsLoss">Whether to continue with the remaining data instead.</param>
    /// <returns>The last sequence number in the write-ahead logs, or 0 if they are empty.</returns>
    /// <exception cref="DataDirectoryException">The storage is damaged or has lost writes.</exception>
    public static ulong Verify(string path, string settings, SyncedSequenceFile mark, RecoveredJournal journal, bool acceptsLoss)
    {
        var isMade = File.Exists(Path.Combine(path, Current));
        var synced = Math.Max(mark.Sequence, journal.Last);
        if (!isMade && (synced > 0 || Directory.EnumerateFiles(path, "MANIFEST-*").Any()))
        {
            throw new DataDirectoryException(
                $"The storage {path} has lost its file {Current}, without which nothing in it can be read: {DiskAdvice.StartEmpty}.");
        }

        // The last write is usually still in the log. If it was flushed to a table file, only RocksDB can report its sequence number.
        var (logged, damage) = LogFileCheck.Verify(path);
        var last = logged;
        if (damage is not null)
        {
            // Cut off the damage only if the journal continues from just before it. The torn write was then a journal flush, whose data the
            // journal still has.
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
