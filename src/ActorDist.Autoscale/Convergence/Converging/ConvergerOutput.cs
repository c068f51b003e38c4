using ActorDist.Autoscale.Cloud;
using ActorDist.Autoscale.Convergence.Planning;

namespace ActorDist.Autoscale.Convergence.Converging;

/// <summary>
/// An action that a <see cref="Converger"/> asks its host to perform. The host reports the result of each register or cloud call exactly
/// once.
/// </summary>
internal abstract record ConvergerOutput
{
    private ConvergerOutput()
    {
    }

    /// <summary>Increments the group's epoch. Pass the result to <see cref="Converger.OnRecord"/>.</summary>
    public sealed record Claim : ConvergerOutput;

    /// <summary>Reads the group's register. Pass the result to <see cref="Converger.OnRecord"/>.</summary>
    public sealed record Read : ConvergerOutput;

    /// <summary>Marks the group dirty because its servers have drifted. Pass the result to <see cref="Converger.OnRecord"/>.</summary>
    public sealed record MarkDirty(long Epoch) : ConvergerOutput;

    /// <summary>Records the servers selected for deletion. Pass the result to <see cref="Converger.OnRecord"/>.</summary>
    /// <param name="Epoch">The owner's epoch.</param>
    /// <param name="Version">The group version that the selection is based on.</param>
    /// <param name="Victims">The IDs of the servers to delete.</param>
    /// <param name="Servers">All servers of the group.</param>
    public sealed record RecordVictims(long Epoch, long Version, IReadOnlyList<string> Victims, IReadOnlyList<CloudServer> Servers)
        : ConvergerOutput
    {
        /// <summary>The group's current errors, which are reported with the servers.</summary>
        internal IReadOnlyList<string> Errors { get; init; } = [];
    }

    /// <summary>
    /// Reports the group's servers and errors. Also clears the dirty flag if the group has converged and its version is unchanged. Pass the
    /// result to <see cref="Converger.OnRecord"/>.
    /// </summary>
    /// <param name="Epoch">The owner's epoch.</param>
    /// <param name="Version">The group version that the round was based on.</param>
    /// <param name="Servers">All servers of the group.</param>
    /// <param name="Errors">The errors that prevent convergence.</param>
    /// <param name="IsConverged">Whether the group has reached its desired state.</param>
    public sealed record Settle(
        long Epoch, long Version, IReadOnlyList<CloudServer> Servers, IReadOnlyList<string> Errors, bool IsConverged) : ConvergerOutput
    {
        /// <summary>Whether another cluster owns the group's servers.</summary>
        internal bool IsLost { get; init; }

        /// <summary>Whether the group was being deleted at <see cref="Version"/>.</summary>
        internal bool IsDeleting { get; init; }
    }

    /// <summary>Sends the owner's epoch to the cloud. Pass the result to <see cref="Converger.OnFenced"/>.</summary>
    public sealed record Fence(long Epoch) : ConvergerOutput;

    /// <summary>Lists the group's servers. Pass the result to <see cref="Converger.OnGathered"/>.</summary>
    public sealed record Gather : ConvergerOutput
    {
        /// <summary>The servers to look up by ID if the listing omits them.</summary>
        internal IReadOnlyList<CloudServer> Known { get; init; } = [];
    }

    /// <summary>Executes one step in the cloud. Pass the result to <see cref="Converger.OnStepEnded"/>.</summary>
    public sealed record Execute(long Epoch, PlanStep Step) : ConvergerOutput;

    /// <summary>Schedules a call to <see cref="Converger.OnTimer"/>. The converger ignores all but the latest timer number.</summary>
    public sealed record StartTimer(long Number, TimeSpan Delay) : ConvergerOutput;

    /// <summary>Signals that the converger has stopped and has no calls in flight.</summary>
    public sealed record Stop(string Reason) : ConvergerOutput;
}
