namespace ActorDist.Cluster.Backups;

/// <summary>Keeps the latest progress report for callers that poll.</summary>
internal sealed class LatestProgress : IProgress<BackupProgress>
{
    private readonly Lock _gate = new();
    private BackupProgress _value;

    public BackupProgress Value
    {
        get
        {
            lock (_gate)
                return _value;
        }
    }

    /// <inheritdoc />
    public void Report(BackupProgress value)
    {
        lock (_gate)
            _value = value;
    }
}
