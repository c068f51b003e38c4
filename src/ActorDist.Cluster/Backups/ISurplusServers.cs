namespace ActorDist.Cluster.Backups;

/// <summary>Finds the restored scaling groups that would delete servers if their hold ended.</summary>
internal interface ISurplusServers
{
    /// <summary>One phrase per group, with its servers and its desired size.</summary>
    /// <exception cref="BackupException">No majority answers, or the cloud does not.</exception>
    Task<IReadOnlyList<string>> FindAsync(CancellationToken cancellation);
}
