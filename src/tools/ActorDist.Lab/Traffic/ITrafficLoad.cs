namespace ActorDist.Lab.Traffic;

/// <summary>The requests of a <see cref="TrafficRun"/>, and their check.</summary>
internal interface ITrafficLoad : IDisposable
{
    TrafficSeconds Seconds { get; }

    /// <summary>Whether it has found something that makes further requests pointless.</summary>
    bool MustStop { get; }

    /// <exception cref="Testbed.Processes.ClusterException">No node can take requests.</exception>
    Task PrepareAsync(CancellationToken stop);

    /// <summary>Starts a request without waiting for it. Returns false if it cannot start one now.</summary>
    bool TryStart(TimeSpan now, CancellationToken stop);

    /// <summary>Looks for the nodes that take requests. It is called about once a second.</summary>
    Task FindNodesAsync();

    /// <summary>Waits for the open requests, for a bounded time.</summary>
    Task DrainAsync();

    /// <summary>Makes the final check, and calls <paramref name="announce"/> first if that takes a while.</summary>
    Task AuditAsync(Action announce, string? shortfall);

    TrafficStatus Status(string state, DateTimeOffset startedAt, int rate);
}
