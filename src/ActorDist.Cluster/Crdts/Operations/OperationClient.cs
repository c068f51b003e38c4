using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;
using System.Threading.Channels;
using ActorDist.Cluster.Crdts.Types;
using ActorDist.Core.Consensus;
using Akka.Actor;
using static ActorDist.Cluster.Crdts.Operations.OperationProtocol;

namespace ActorDist.Cluster.Crdts.Operations;

/// <summary>The client for operation-based CRDTs, which calls the local <see cref="OperationActor"/>.</summary>
internal sealed class OperationClient(ActorSystem system, CrdtSettings settings)
{
    /// <summary>Added to the Ask timeout, so that the actor's own timeout fires first.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(5);

    private readonly ActorSelection _actor = system.ActorSelection($"/user/{OperationActor.Name}");

    public Task<CrdtOutcome> CreateAsync(CrdtName name, CancellationToken cancellation) => DoAsync(new Create(name), cancellation);

    public Task<CrdtOutcome> ChangeAsync(CrdtName name, CrdtChange change, CrdtLevel level, CancellationToken cancellation) =>
        DoAsync(new Change(name, change, level), cancellation);

    /// <summary>Deletes a CRDT permanently.</summary>
    public Task<CrdtOutcome> DeleteAsync(CrdtName name, CrdtLevel level, CancellationToken cancellation) => DoAsync(new Delete(name, level), cancellation);

    /// <summary>Reads the local value.</summary>
    public async Task<CrdtView> GetAsync(CrdtName name, CrdtLevel level, CancellationToken cancellation) => level == CrdtLevel.Local
        ? new CrdtView(name, (await ShowAsync(name, cancellation)).Value, [])
        : throw new CrdtRefusedException(CrdtRefusal.Malformed, $"type {name.Type.Name} supports only the read level 'local'");

    /// <summary>Returns the CRDT's internal state on this node.</summary>
    public async Task<JsonArray> GetRawAsync(CrdtName name, CancellationToken cancellation) =>
        [(await ShowAsync(name, cancellation)).Raw];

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

    private async Task<Shown> ShowAsync(CrdtName name, CancellationToken cancellation)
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
