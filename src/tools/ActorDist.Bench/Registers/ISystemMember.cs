using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Registers;

/// <summary>One process of a system under test.</summary>
internal interface ISystemMember : IMeasuredProcess
{
    /// <summary>Where it keeps its data.</summary>
    string DataFolder { get; }

    /// <summary>Where it listens for clients.</summary>
    Uri Address { get; }

    /// <summary>The register client of this member.</summary>
    IRegisterEndpoint Endpoint { get; }

    /// <summary>Returns when it has acknowledged a write.</summary>
    /// <exception cref="ClusterException">The wait timed out.</exception>
    Task WaitForWriteAsync(CancellationToken cancellation);

    /// <summary>The register operations that it has run since its start, or null if it serves no such metric.</summary>
    Task<double?> CountOperationsAsync(CancellationToken cancellation) => Task.FromResult<double?>(null);

    /// <summary>SIGKILL: returns when the process is gone.</summary>
    Task KillAsync(CancellationToken cancellation);

    /// <summary>Restarts the member on its existing data and waits until it acknowledges a write.</summary>
    /// <exception cref="ClusterException">It did not come up.</exception>
    Task RestartAsync(IProgress<string> progress, CancellationToken cancellation);
}
