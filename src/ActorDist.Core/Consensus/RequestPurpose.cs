namespace ActorDist.Core.Consensus;

/// <summary>The kind of a request to a replica.</summary>
internal enum RequestPurpose
{
    /// <summary>Apply a command; a read answers a chosen value.</summary>
    Command,

    /// <summary>Have a quorum accept the register's state under a new ballot, whatever it is.</summary>
    WriteBack,

    /// <summary>The same, but every replica of the configuration must accept: the first step of garbage collection.</summary>
    WriteBackToAll,

    /// <summary>Drop the register's entries for operations whose idempotency records have been written.</summary>
    Release,

    /// <summary>Read this replica's copy of a chosen state, without contacting other replicas.</summary>
    StaleRead,

    /// <summary>Return the raw chosen state.</summary>
    Inspect,

    /// <summary>Restore a state from a backup, unless the register's own state takes precedence.</summary>
    Restore,
}
