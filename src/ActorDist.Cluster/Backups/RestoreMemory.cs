namespace ActorDist.Cluster.Backups;

/// <summary>
/// Carries the end of a restore from one actor system of a process to the next. A node in a minority could not read it again, and would
/// serve nothing.
/// </summary>
internal sealed class RestoreMemory
{
    public bool IsRestored { get; set; }
}
