using ActorDist.Testbed.Processes;

namespace ActorDist.NodeVerification.Soak;

/// <summary>The cluster that a <see cref="WorkloadRun"/> breaks and heals: real processes or simulated machines.</summary>
internal interface IFaultBackEnd
{
    /// <summary>How long clients may wait for a healed cluster.</summary>
    TimeSpan ProgressTimeout { get; }

    /// <summary>Injects and ends the planned faults.</summary>
    /// <param name="watch">Starts a condition that holds once each operation that needs only a majority has succeeded again.</param>
    /// <param name="stop">Ends it early.</param>
    /// <exception cref="ClusterException">The cluster did not recover between two faults.</exception>
    Task InjectAsync(Func<Func<bool>> watch, CancellationToken stop);

    /// <summary>Waits until every node is ready and the replica set is complete.</summary>
    /// <exception cref="ClusterException">The cluster did not recover.</exception>
    Task HealAsync(CancellationToken cancellation);
}
