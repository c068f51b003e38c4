using ActorDist.Cluster.Quorum.Actors;
using ActorDist.Cluster.Telemetry;
using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;
using static ActorDist.Cluster.Quorum.Actors.QuorumMessages;

namespace ActorDist.Cluster.Quorum;

/// <summary>Sends requests to this node's <see cref="CoordinatorActor"/>.</summary>
internal sealed class QuorumClient(QuorumActors actors) : IQuorum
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
        options ??= QuorumOptions.Default;
        return Times.MeasureAsync(NameOf(request.Operation), ExecuteAsync(options.On(request)), static outcome => outcome.Kind);
    }

    private async Task<QuorumOutcome> ExecuteAsync(QuorumRequest request)
    {
        if (actors.IsStopped)
            return new QuorumOutcome(OutcomeKind.Failed, "this node is shutting down");
        try
        {
            return (await actors.AskAsync<Completed>(new Execute(request))).Outcome;
        }
        catch (OperationCanceledException)
        {
            return QuorumActors.Interrupted(request.Operation);
        }
    }

    private static string NameOf(QuorumOperation operation) => operation switch
    {
        QuorumOperation.Get => "get",
        QuorumOperation.Put => "put",
        QuorumOperation.Delete => "delete",
        _ => throw operation.Unhandled(),
    };
}
