using Google.Protobuf;

namespace ActorDist.Cluster.Backups;

/// <summary>Writes one backup. The file is complete after <see cref="End"/> and disposal.</summary>
internal sealed class BackupWriter : IAsyncDisposable
{
    private readonly Stream _file;
    private readonly Schema.Header _header;
    private readonly EntryCount _count;

    public BackupWriter(
        Stream to,
        string cluster,
        DateTimeOffset began,
        IEnumerable<string> missing,
        IProgress<BackupProgress>? progress,
        string? key = null)
    {
        (_file, _count) = (BackupFile.Write(to), new EntryCount(progress));
        _header = new() { Version = BackupFile.Version, Cluster = cluster, Began = began.ToUnixTimeMilliseconds(), Missing = { missing } };
        _header.IdempotencyKey = key ?? "";
        new Schema.Entry { Header = _header }.WriteDelimitedTo(_file);
    }

    public void Add(Schema.Entry entry)
    {
        entry.WriteDelimitedTo(_file);
        _count.Add(entry);
    }

    /// <summary>Fills in the counts, and writes the footer.</summary>
    public BackupReport End(Schema.Footer footer)
    {
        (footer.Registers, footer.Objects, footer.Replicated) = _count.Value;
        new Schema.Entry { Footer = footer }.WriteDelimitedTo(_file);
        return BackupFile.ReportOf(_header, footer);
    }

    public ValueTask DisposeAsync() => _file.DisposeAsync();
}
