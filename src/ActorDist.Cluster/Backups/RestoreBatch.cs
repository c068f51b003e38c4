using ActorDist.Cluster.Backups.Parts;

namespace ActorDist.Cluster.Backups;

/// <summary>
/// Restores consecutive entries concurrently, so that they share fsyncs and network frames. A batch covers only one store.
/// </summary>
internal sealed class RestoreBatch(RestorePlan plan, CancellationToken cancellation)
{
    /// <summary>
    /// The batch size limit. It fits only a few values of the maximum size, because a batch must be written within one operation timeout.
    /// </summary>
    private const int MostBytes = 2 * 1024 * 1024;

    private const int MostListed = 100;

    private readonly Dictionary<(string Kind, RestoreAction), long> _differing = [];
    private readonly List<Schema.Entry> _entries = [];
    private IBackupPart? _part;
    private long _bytes;

    /// <summary>Checks the entries that are not written.</summary>
    public RestoreGuard? Guard { get; init; }

    /// <summary>The number of entries restored.</summary>
    public long Restored { get; private set; }

    /// <summary>The number of entries for which the cluster's own state was kept.</summary>
    public long Kept { get; private set; }

    /// <inheritdoc cref="RestoreReport.Changes"/>
    public List<RestoreChange> Changes { get; } = [];

    /// <inheritdoc cref="RestoreReport.Unlisted"/>
    public long Unlisted => _differing.Values.Sum() - Changes.Count;

    /// <summary>Adds an entry to the batch. Call <see cref="FlushAsync"/> after the last one.</summary>
    /// <exception cref="BackupException">An earlier entry could not be written.</exception>
    public async Task AddAsync(IBackupPart part, Schema.Entry entry)
    {
        if (part != _part || _entries.Count >= part.RestoresAtOnce || _bytes >= MostBytes)
            await FlushAsync();
        _part = part;
        _entries.Add(entry);
        _bytes += entry.CalculateSize();
    }

    /// <summary>Restores the pending entries. Waits for all of them even if one fails.</summary>
    /// <exception cref="BackupException">An entry could not be written.</exception>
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

        // List a large set only once. Its parts are consecutive entries with the same key.
        if (Changes is [.., var last] && last.Action == action && string.Equals(last.Key, key, StringComparison.Ordinal))
            return;
        var effects = plan.Options.DryRun && action is not RestoreAction.Keep ? await _part!.EffectsAsync(entry, cancellation) : [];
        var group = (key.Split('/')[0], action);
        _differing[group] = _differing.GetValueOrDefault(group) + 1;
        if (_differing[group] <= MostListed || effects.Count > 0)
            Changes.Add(new RestoreChange(key, action, effects));
    }
}
