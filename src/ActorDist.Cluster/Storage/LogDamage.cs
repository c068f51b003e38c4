namespace ActorDist.Cluster.Storage;

/// <summary>A place in one of RocksDB's log files that is not as it was written.</summary>
/// <param name="Path">The file.</param>
/// <param name="Offset">The first byte that cannot be trusted.</param>
/// <param name="What">What is wrong there.</param>
internal sealed record LogDamage(string Path, long Offset, string What)
{
    /// <summary>Why the node does not start.</summary>
    public DataDirectoryException Refusal() => new(
        $"The storage's log file {Path} is damaged at byte {Offset}: {What}. The node will not start, because acknowledged writes after "
        + $"that point are lost. To recover, {DiskAdvice.StartEmpty}.");

    /// <summary>Ends the file before it, so that RocksDB finds a write that was cut short; on disk when it returns.</summary>
    public void CutOff()
    {
        using var file = File.OpenHandle(Path, FileMode.Open, FileAccess.Write);
        RandomAccess.SetLength(file, Offset);
        DurableFile.Sync(file, Path);
    }
}
