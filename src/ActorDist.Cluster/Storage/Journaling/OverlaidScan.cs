namespace ActorDist.Cluster.Storage.Journaling;

/// <summary>A scan of older entries with newer writes laid over them.</summary>
internal static class OverlaidScan
{
    /// <summary>
    /// Merges two sources that are sorted by key, and passes the result to the visitor. A newer write or deletion hides the older entry.
    /// </summary>
    public static void Run(IEnumerable<StorageWrite> newer, Action<ScanVisitor> older, ScanVisitor visitor)
    {
        using var writes = newer.GetEnumerator();
        var (hasWrite, goesOn) = (writes.MoveNext(), true);
        older((key, value) =>
        {
            while (goesOn && hasWrite && writes.Current.Key.Span.SequenceCompareTo(key) is <= 0 and var order)
            {
                ShowWrite();
                if (order == 0)
                    return goesOn;
            }

            return goesOn = goesOn && visitor(key, value);
        });
        while (goesOn && hasWrite)
            ShowWrite();

        void ShowWrite()
        {
            goesOn = writes.Current.Value is not { } value || visitor(writes.Current.Key.Span, value.Span);
            hasWrite = writes.MoveNext();
        }
    }
}
