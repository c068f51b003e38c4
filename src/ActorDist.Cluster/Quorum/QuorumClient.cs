using ActorDist.Cluster.Quorum.Replication;
using ActorDist.Cluster.Telemetry;
using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;

namespace ActorDist.Cluster.Quorum;

/// <summary>Puts requests before this node's engine.</summary>
internal sealed class QuorumClient(QuorumEngine engine) : IQuorum
{
    private static readonly OperationTimes Times = new("quorum", "operation");

    /// <inheritdoc/>
    public Task<QuorumOutcome> GetAsync(QuorumKey key, QuorumOptions? options = null) =>
        SubmitAsync(new QuorumRequest(key, QuorumOperation.Get, Tag: null), options);

    /// <inheritdoc/>
    public Task<QuorumOutcome> PutAsync(
        QuorumKey key, ReadOnlyMemory<byte> value, ContextToken? context = null, QuorumOptions? options = null) =>
        SubmitAsync(new QuorumRequest(key, QuorumOperation.Put, Tag: null) { Value = value, Context = context }, options);

    /// <inheritdoc/>
    public Task<QuorumOutcome> DeleteAsync(QuorumKey key, ContextToken? context, QuorumOptions? options = null) =>
        SubmitAsync(new QuorumRequest(key, QuorumOperation.Delete, Tag: null) { Context = context }, options);

    private Task<QuorumOutcome> SubmitAsync(QuorumRequest request, QuorumOptions? options)
    {
        var submitted = new SubmittedRequest((options ?? QuorumOptions.Default).On(request));
        if (!engine.Run(submitted, maySync: false))
            submitted.SetResult(new QuorumOutcome(OutcomeKind.Failed, "this node is shutting down"));
        return Times.MeasureAsync(NameOf(request.Operation), submitted.Task, static outcome => outcome.Kind);
    }

    private static string NameOf(QuorumOperation operation) => operation switch
    {
        QuorumOperation.Get => "get",
        QuorumOperation.Put => "put",
        _ => "delete",
    };
}
