using ActorDist.Cluster.Backups.Parts;

namespace ActorDist.Cluster.Backups;

/// <summary>Restores entries that follow each other together, so that they share syncs and frames. Those of one part have ended before the next part begins.</summary>
/// <param name="origin">Whose backup it is.</param>
/// <param name="cancellation">Ends it.</param>
internal sealed class RestoreBatch(BackupOrigin origin, CancellationToken cancellation)
{
    /// <summary>A few of the largest values: all are to be written within the time of one operation.</summary>
    private const int MostBytes = 2 * 1024 * 1024;

    private readonly List<Schema.Entry> _entries = [];
    private IBackupPart? _part;
    private long _bytes;

    /// <summary>Entries that were taken over.</summary>
    public long Restored { get; private set; }

    /// <summary>Entries of which the cluster knew better.</summary>
    public long Kept { get; private set; }

    /// <summary>Takes an entry in; it is restored with <see cref="FlushAsync"/> at the latest.</summary>
    /// <exception cref="BackupException">An earlier one could not be written.</exception>
    public async Task AddAsync(IBackupPart part, Schema.Entry entry)
    {
        if (part != _part || _entries.Count >= part.RestoresAtOnce || _bytes >= MostBytes)
            await FlushAsync();
        _part = part;
        _entries.Add(entry);
        _bytes += entry.CalculateSize();
    }

    /// <summary>Restores what was taken in. Where one fails, the others are waited for.</summary>
    /// <exception cref="BackupException">One could not be written.</exception>
    public async Task FlushAsync()
    {
        var taken = (await Task.WhenAll(_entries.Select(entry => _part!.RestoreAsync(entry, origin, cancellation)))).Count(isTaken => isTaken);
        Restored += taken;
        Kept += _entries.Count - taken;
        _entries.Clear();
        _bytes = 0;
    }
}
