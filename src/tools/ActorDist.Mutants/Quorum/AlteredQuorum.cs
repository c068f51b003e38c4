using ActorDist.Cluster.Quorum;
using ActorDist.Core.Quorum;

namespace ActorDist.Mutants.Quorum;

/// <summary>Broken: the quorum store alters the options or context of requests.</summary>
internal sealed class AlteredQuorum(IQuorum own) : IQuorum
{
    /// <summary>Rewrites the options of a get.</summary>
    public Func<QuorumOptions, QuorumOptions> Get { get; init; } = static asked => asked;

    /// <summary>Rewrites the options of a put.</summary>
    public Func<QuorumOptions, QuorumOptions> Put { get; init; } = static asked => asked;

    /// <summary>Whether a put drops its context, and so adds a sibling instead of replacing values.</summary>
    public bool ForgetsContext { get; init; }

    public Task<QuorumOutcome> GetAsync(QuorumKey key, QuorumOptions? options = null) => own.GetAsync(key, Get(options ?? QuorumOptions.Default));

    public Task<QuorumOutcome> PutAsync(QuorumKey key, ReadOnlyMemory<byte> value, ContextToken? context = null, QuorumOptions? options = null) =>
        own.PutAsync(key, value, ForgetsContext ? null : context, Put(options ?? QuorumOptions.Default));

    public Task<QuorumOutcome> DeleteAsync(QuorumKey key, ContextToken? context, QuorumOptions? options = null) => own.DeleteAsync(key, context, options);
}
