using System.Text.Json.Nodes;
using ActorDist.Cluster.Crdts.Types;
using ActorDist.Cluster.Crdts.Watching;
using Akka.Cluster;

namespace ActorDist.Cluster.Crdts;

/// <summary>
/// Conflict-free replicated data types (Shapiro et al. 2011). Each node updates its own copy without consensus, even during a partition.
/// Copies that have received the same updates have the same value. All are stored on disk, and Akka.DistributedData replicates the
/// state-based types.
/// </summary>
public interface ICrdts
{
    /// <summary>The node incarnation whose copies these are.</summary>
    internal UniqueAddress? Node => null;

    /// <summary>Lists the CRDTs known to this node.</summary>
    Task<IReadOnlyList<CrdtName>> ListAsync(CancellationToken cancellation);

    /// <summary>Resolves a name to a CRDT.</summary>
    /// <param name="name">The name.</param>
    /// <param name="type">The type, or null to look up the type of an existing CRDT.</param>
    /// <param name="cancellation">Cancels the wait.</param>
    /// <exception cref="CrdtRefusedException">The name is invalid, is unknown or belongs to another type.</exception>
    Task<CrdtName> FindAsync(string name, string? type, CancellationToken cancellation);

    /// <summary>Resolves a name as the replicas of a level know it.</summary>
    /// <exception cref="CrdtRefusedException">The name is invalid, is unknown or belongs to another type.</exception>
    /// <exception cref="CrdtUnansweredException">Too few replicas answered.</exception>
    internal Task<CrdtName> FindAsync(string name, string? type, CrdtLevel level, CancellationToken cancellation) =>
        FindAsync(name, type, cancellation);

    /// <summary>Creates an empty CRDT. An existing one is unchanged.</summary>
    /// <exception cref="CrdtRefusedException">The CRDT was deleted.</exception>
    Task<CrdtOutcome> CreateAsync(CrdtName name, CrdtLevel level, CancellationToken cancellation);

    /// <summary>
    /// Updates a CRDT, creating it if necessary. Above the level local it reads first, and fails if too few replicas answer that read.
    /// </summary>
    /// <exception cref="CrdtRefusedException">The update is invalid, the state does not allow it, or the CRDT was
    /// deleted.</exception>
    Task<CrdtOutcome> ChangeAsync(CrdtName name, CrdtChange change, CrdtLevel level, CancellationToken cancellation);

    /// <summary>Reads a CRDT.</summary>
    /// <exception cref="CrdtRefusedException">The CRDT does not exist or was deleted.</exception>
    /// <exception cref="CrdtUnansweredException">Too few replicas answered.</exception>
    Task<CrdtView> GetAsync(CrdtName name, CrdtLevel level, CancellationToken cancellation);

    /// <summary>Returns a CRDT's internal state on this node, with one element per part.</summary>
    /// <exception cref="CrdtRefusedException">The CRDT does not exist or was deleted.</exception>
    Task<JsonArray> GetRawAsync(CrdtName name, CancellationToken cancellation);

    /// <summary>Deletes a CRDT permanently. Its name cannot be reused for the same type.</summary>
    /// <exception cref="CrdtRefusedException">It was deleted already.</exception>
    Task<CrdtOutcome> DeleteAsync(CrdtName name, CrdtLevel level, CancellationToken cancellation);

    /// <summary>
    /// Streams the current value and then each new value on this node. Rapid changes may be coalesced. Ends when the CRDT is deleted.
    /// </summary>
    /// <exception cref="CrdtUnansweredException">The node is stopping, or can no longer serve the CRDT.</exception>
    IAsyncEnumerable<CrdtView> WatchAsync(CrdtName name, CancellationToken cancellation);

    /// <summary>Waits until this node shows every update that a majority has.</summary>
    /// <exception cref="CrdtRefusedException">The CRDT does not exist or was deleted.</exception>
    /// <exception cref="CrdtUnansweredException">Too few replicas answered.</exception>
    internal Task CatchUpAsync(CrdtName name, CancellationToken cancellation) => GetAsync(name, CrdtLevel.Majority, cancellation);

    /// <summary>Fetches the updates of the node that sent a watch's message. Returns false if that node is gone or silent.</summary>
    internal Task<bool> FetchFromAsync(CrdtName name, WatchId seen, CancellationToken cancellation) => Task.FromResult(true);
}
