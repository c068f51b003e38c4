using ActorDist.Cluster.Faults.Links;
using ActorDist.Cluster.Faults.Processes;
using ActorDist.Faults;

namespace ActorDist.Cluster.Faults.Control;

/// <summary>Rejects every request, because fault injection is disabled on this node.</summary>
internal sealed class DisabledFaults : IFaults
{
    private DisabledFaults()
    {
    }

    /// <summary>The singleton instance.</summary>
    public static DisabledFaults Instance { get; } = new();

    /// <summary>The error that every method returns.</summary>
    public static FaultRefusedException Refusal { get; } =
        new("faults are not enabled: start the nodes with --set actordist.faults.enabled=on or --profile stage (stop a running cluster first)");

    /// <inheritdoc/>
    public Task<FaultReport> MakeAsync(FaultShape shape, CancellationToken cancellation) => Task.FromException<FaultReport>(Refusal);

    /// <inheritdoc/>
    public Task<FaultReport> HealAsync(CancellationToken cancellation) => Task.FromException<FaultReport>(Refusal);

    /// <inheritdoc/>
    public Task<FaultReport> SkewAsync(string node, TimeSpan skew, CancellationToken cancellation) =>
        Task.FromException<FaultReport>(Refusal);

    /// <inheritdoc/>
    public Task<FaultReport> BreakAsync(string node, ProcessFault fault, CancellationToken cancellation) =>
        Task.FromException<FaultReport>(Refusal);

    /// <inheritdoc/>
    public Task<FaultStatus> StatusAsync(CancellationToken cancellation) => Task.FromException<FaultStatus>(Refusal);
}
