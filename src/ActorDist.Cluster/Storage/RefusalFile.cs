namespace ActorDist.Cluster.Storage;

/// <summary>
/// The <c>refused</c> file, which marks a data directory as an old copy. The peer that knew it may be down at the next start.
/// </summary>
internal sealed class RefusalFile(string directory)
{
    private readonly string _path = Path.Combine(directory, "refused");

    private LinesFile Lines => new(_path, "actordist refused 1");

    /// <summary>The error for a directory that lacks what <paramref name="lacks"/> describes.</summary>
    public DataDirectoryException Refusal(string lacks) => new(
        $"The data directory {directory} is an older copy: {lacks}. It lacks acknowledged writes that the other replicas have, "
        + $"so {DiskAdvice.StartEmptyOrAccept}.")
    {
        NeedsOperator = true,
    };

    public void Write(string lacks) => Lines.Save([lacks.ReplaceLineEndings(" ")]);

    /// <summary>A damaged file refuses the directory too.</summary>
    /// <exception cref="DataDirectoryException">The directory has been refused.</exception>
    public void ThrowIfPresent()
    {
        if (File.Exists(_path))
            throw Refusal(Reason());
    }

    /// <summary>The warning for a command that copies the directory's data, or null if the directory has not been refused.</summary>
    public string? Warning() => File.Exists(_path)
        ? $"Warning: {directory} is an older copy, and lacks acknowledged writes: {Reason()}. Use another replica's if you can."
        : null;

    public void Delete() => DurableFile.Delete(_path);

    private string Reason() => Lines.Load() is [var lacks] ? lacks : "an earlier start was refused";
}
