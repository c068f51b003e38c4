using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Crdts.Watching;
using Akka.Actor;

namespace ActorDist.Cluster.Crdts.Palettes;

/// <summary>Streams a CRDT's values until the client disconnects or the CRDT is deleted.</summary>
internal sealed class CrdtTail : ReceiveActor
{
    private readonly CancellationTokenSource _gone = new();
    private readonly IActorRef _client;

    public CrdtTail(IActorRef client, ICrdts crdts, bool catchesUp)
    {
        _client = client;
        Receive<CrdtName>(name => _ = FollowAsync(crdts, name, catchesUp, _gone.Token).PipeTo(Self));
        Receive<Behind>(behind => client.Tell(CrdtRows.Behind(behind.Name, behind.Warning)));
        var isFirst = true;
        Receive<CrdtView>(view =>
        {
            client.Tell(CrdtRows.Seen(view, isFirst));
            isFirst = false;
        });
        Receive<Ended>(ended =>
        {
            client.Tell(new CommandResponse(RowText.Of($"{ended.Name} was deleted"), data: new { Key = ended.Name.Name, Type = ended.Name.Type.Name, Deleted = true }));
            Context.Stop(Self);
        });
        Receive<Status.Failure>(failure =>
        {
            client.Tell(new ErroredCommandResponse(failure.Cause.Message));
            Context.Stop(Self);
        });
        Receive<Terminated>(_ => Context.Stop(Self));
    }

    public static Props Props(IActorRef client, ICrdts crdts, bool catchesUp) =>
        Akka.Actor.Props.Create(() => new CrdtTail(client, crdts, catchesUp)).WithDeploy(Deploy.Local);

    protected override void PreStart() => Context.Watch(_client);

    protected override void PostStop()
    {
        _gone.Cancel();
        _gone.Dispose();
    }

    private async Task<Ended> FollowAsync(ICrdts crdts, CrdtName name, bool catchesUp, CancellationToken gone)
    {
        var self = Self;
        var start = catchesUp ? await WatchStart.CatchUpAsync(crdts, name, gone) : new WatchStart();
        if (start.IsDeleted)
            return new Ended(name);
        if (start.Warning is { } warning)
            self.Tell(new Behind(name, warning));
        await foreach (var view in crdts.WatchAsync(name, gone))
            self.Tell(view);
        return new Ended(name);
    }

    private sealed record Behind(CrdtName Name, string Warning) : INoSerializationVerificationNeeded;

    private sealed record Ended(CrdtName Name) : INoSerializationVerificationNeeded;
}
