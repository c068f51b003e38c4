namespace ActorDist.Cluster.Backups;

/// <summary>Counts the entries of a backup, and reports every thousandth.</summary>
internal sealed class EntryCount(IProgress<BackupProgress>? progress)
{
    private const long ReportEvery = 1000;

    public BackupProgress Value { get; private set; }

    public void Add(Schema.Entry entry)
    {
        Value = entry.Register is not null ? Value with { Registers = Value.Registers + 1 }
            : entry.Object is not null ? Value with { Objects = Value.Objects + 1 }
            : Value with { Replicated = Value.Replicated + 1 };
        if ((Value.Registers + Value.Objects + Value.Replicated) % ReportEvery == 0)
            progress?.Report(Value);
    }
}
