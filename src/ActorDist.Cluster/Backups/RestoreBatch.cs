using ActorDist.Cluster.Backups.Parts;

namespace ActorDist.Cluster.Backups;

/// <summary>Restores entries that follow each other together, so that they share syncs and frames. Those of one part have ended before the next part begins.</summary>
internal sealed class RestoreBatch(RestorePlan plan, CancellationToken cancellation)
{
    /// <summary>A few of the largest values: all are to be written within the time of one operation.</summary>
    private const int MostBytes = 2 * 1024 * 1024;

    private const int MostListed = 100;

    private readonly Dictionary<(string Kind, RestoreAction), long> _differing = [];
    private readonly List<Schema.Entry> _entries = [];
    private IBackupPart? _part;
    private long _bytes;

    /// <summary>Checks the entries that are not written.</summary>
    public RestoreGuard? Guard { get; init; }

    /// <summary>Entries that were taken over.</summary>
    public long Restored { get; private set; }

    /// <summary>Entries of which the cluster knew better.</summary>
    public long Kept { get; private set; }

    /// <inheritdoc cref="RestoreReport.Changes"/>
    public List<RestoreChange> Changes { get; } = [];

    /// <inheritdoc cref="RestoreReport.Unlisted"/>
    public long Unlisted => _differing.Values.Sum() - Changes.Count;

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
        var actions = await Task.WhenAll(_entries.Select(entry => _part!.RestoreAsync(entry, plan, cancellation)));
        var conflicts = await Task.WhenAll(_entries.Select(
            async (entry, i) => actions[i] is RestoreAction.Keep && Guard is not null && await Guard.CheckKeptAsync(entry)));
        foreach (var (entry, action, isConflict) in _entries.Zip(actions, conflicts))
        {
            if (action is RestoreAction.Keep)
                Kept++;
            else
                Restored++;
            if (isConflict || (plan.Options.Compares && action is not RestoreAction.None))
                await ListAsync(entry, action);
        }

        _entries.Clear();
        _bytes = 0;
    }

    private async Task ListAsync(Schema.Entry entry, RestoreAction action)
    {
        var key = BackupFile.KeyOf(entry);

        // The parts of a large set follow each other.
        if (Changes is [.., var last] && last.Action == action && string.Equals(last.Key, key, StringComparison.Ordinal))
            return;
        var effects = plan.Options.DryRun && action is not RestoreAction.Keep ? await _part!.EffectsAsync(entry, cancellation) : [];
        var group = (key.Split('/')[0], action);
        _differing[group] = _differing.GetValueOrDefault(group) + 1;
        if (_differing[group] <= MostListed || effects.Count > 0)
            Changes.Add(new RestoreChange(key, action, effects));
    }
}
