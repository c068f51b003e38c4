using System.Runtime.CompilerServices;
using System.Threading.Channels;
using ActorDist.Cluster.Crdts.Types;
using ActorDist.Core.Consensus;
using Akka.Actor;
using static ActorDist.Cluster.Crdts.Operations.OperationProtocol;

namespace ActorDist.Cluster.Crdts.Operations;

/// <summary>The client for operation-based CRDTs, which calls the local <see cref="OperationActor"/>.</summary>
internal sealed class OperationClient(ActorSystem system, CrdtSettings settings) : IOperationCrdts
{
    /// <summary>Added to the Ask timeout, so that the actor's own timeout fires first.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(5);

    private readonly ActorSelection _actor = system.ActorSelection($"/user/{OperationActor.Name}");

    public Task<CrdtOutcome> CreateAsync(CrdtName name, CancellationToken cancellation) => DoAsync(new Create(name), cancellation);

    public Task<CrdtOutcome> ChangeAsync(CrdtName name, CrdtChange change, CrdtLevel level, CancellationToken cancellation) =>
        DoAsync(new Change(name, change, level), cancellation);

    /// <summary>Deletes a CRDT permanently.</summary>
    public Task<CrdtOutcome> DeleteAsync(CrdtName name, CrdtLevel level, CancellationToken cancellation) => DoAsync(new Delete(name, level), cancellation);

    /// <summary>Streams the current value and each new one.</summary>
    public async IAsyncEnumerable<CrdtView> WatchAsync(CrdtName name, [EnumeratorCancellation] CancellationToken cancellation)
    {
        var views = Channel.CreateBounded<CrdtView>(new BoundedChannelOptions(16) { FullMode = BoundedChannelFullMode.DropOldest });
        _actor.Tell(new Follow(name, views.Writer));
        try
        {
            await foreach (var view in views.Reader.ReadAllAsync(cancellation))
                yield return view;
        }
        finally
        {
            _actor.Tell(new Unfollow(name, views.Writer));
        }
    }

    private async Task<CrdtOutcome> DoAsync(object message, CancellationToken cancellation)
    {
        try
        {
            return await AskAsync<CrdtOutcome>(message, cancellation);
        }
        catch (AskTimeoutException)
        {
            return new CrdtOutcome(OutcomeKind.Unknown, "timed out on this node; the update may have been applied");
        }
    }

    public async Task<Shown> ShowAsync(CrdtName name, CancellationToken cancellation)
    {
        try
        {
            return await AskAsync<Shown>(new Show(name), cancellation);
        }
        catch (AskTimeoutException)
        {
            throw new CrdtUnansweredException($"timed out reading {name} on this node");
        }
    }

    private Task<T> AskAsync<T>(object message, CancellationToken cancellation) => _actor.Ask<T>(message, settings.Timeout + Grace, cancellation);
}
