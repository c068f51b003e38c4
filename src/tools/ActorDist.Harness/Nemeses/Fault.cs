using ActorDist.Testbed.Processes;

namespace ActorDist.Harness.Nemeses;

/// <summary>A temporary fault that is injected, maintained and then healed.</summary>
internal abstract class Fault(string on, string what)
{
    /// <summary>The fault's target. The recorder files evidence and healing under this name.</summary>
    public string On => on;

    /// <summary>A description for reports.</summary>
    public string What => what;

    /// <summary>Injects the fault.</summary>
    /// <returns>Evidence of its effect, or null if there is none yet.</returns>
    /// <exception cref="ClusterException">The injection failed. <see cref="EndAsync"/> undoes any partial effect.</exception>
    public abstract Task<string?> BeginAsync(FaultyCluster cluster, CancellationToken cancellation);

    /// <summary>Called periodically while the fault is active.</summary>
    /// <returns>New evidence of its effect, or null.</returns>
    /// <exception cref="UnsafeNodeException">A node behaved unsafely under the fault.</exception>
    public virtual Task<string?> KeepUpAsync(FaultyCluster cluster, CancellationToken cancellation) => Task.FromResult<string?>(null);

    /// <summary>Heals the fault, even if it was only partly injected.</summary>
    /// <returns>New evidence of its effect, or null.</returns>
    /// <exception cref="ClusterException">The fault could not be healed.</exception>
    public abstract Task<string?> EndAsync(FaultyCluster cluster, CancellationToken cancellation);
}
