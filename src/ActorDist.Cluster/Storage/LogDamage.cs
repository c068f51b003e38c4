namespace ActorDist.Cluster.Storage;

/// <summary>Corruption in one of RocksDB's log files.</summary>
/// <param name="Path">The file.</param>
/// <param name="Offset">The first untrusted byte.</param>
/// <param name="What">A description of the damage.</param>
internal sealed record LogDamage(string Path, long Offset, string What)
{
    /// <summary>Creates the error that stops the node from starting.</summary>
    public DataDirectoryException Refusal() => new(
        $"The storage's log file {Path} is damaged at byte {Offset}: {What}. The node will not start, because acknowledged writes after "
        + $"that point are lost. To recover, {DiskAdvice.StartEmpty}.");

    /// <summary>Durably truncates the file at the damage, so that RocksDB treats it as an incomplete last write.</summary>
    public void CutOff()
    {
        using var file = File.OpenHandle(Path, FileMode.Open, FileAccess.Write);
        RandomAccess.SetLength(file, Offset);
        DurableFile.Sync(file, Path);
    }
}
