using ActorDist.Core.Quorum;

namespace ActorDist.Cluster.Quorum;

/// <summary>
/// The in-process client of the quorum store. Any node serves any key. Cluster failures are returned as outcomes, not thrown. Failed means
/// that nothing was written. Unknown means that too few replicas confirmed a write, which may still replicate.
/// </summary>
public interface IQuorum
{
    /// <summary>Reads an object's values, and the context that a later write needs to replace them.</summary>
    Task<QuorumOutcome> GetAsync(QuorumKey key, QuorumOptions? options = null);

    /// <summary>Writes a value that replaces the values covered by the context. Without a context, it is added as a sibling.</summary>
    /// <param name="key">The object's key.</param>
    /// <param name="value">The value. Do not modify it afterwards.</param>
    /// <param name="context">The context from an earlier get.</param>
    /// <param name="options">Overrides of the bucket's defaults.</param>
    Task<QuorumOutcome> PutAsync(QuorumKey key, ReadOnlyMemory<byte> value, ContextToken? context = null, QuorumOptions? options = null);

    /// <summary>Deletes the values covered by the context. Concurrent values remain.</summary>
    /// <param name="key">The object's key.</param>
    /// <param name="context">The context from an earlier get. The request fails without one.</param>
    /// <param name="options">Overrides of the bucket's defaults.</param>
    Task<QuorumOutcome> DeleteAsync(QuorumKey key, ContextToken? context, QuorumOptions? options = null);
}
