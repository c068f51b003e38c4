using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Crdts.Watching;
using ActorDist.Management.Commands;
using Akka.Actor;

namespace ActorDist.Cluster.Crdts.Palettes;

/// <summary>Streams a CRDT's values until the client disconnects or the CRDT is deleted.</summary>
internal sealed class CrdtTail : ReceiveActor
{
    private readonly CancellationTokenSource _gone = new();
    private readonly IActorRef _client;

    public CrdtTail(IActorRef client, ICrdts crdts, WatchId? seen)
    {
        _client = client;
        Receive<CrdtName>(name => _ = FollowAsync(crdts, name, seen, _gone.Token).PipeTo(Self));
        Receive<WatchMessage.Behind>(behind => client.Tell(CrdtRows.Behind(behind)));
        var isFirst = true;
        Receive<WatchMessage.Shown>(shown =>
        {
            client.Tell(CrdtRows.Seen(shown.View, shown.Id, isFirst));
            isFirst = false;
        });
        Receive<WatchMessage.Deleted>(ended =>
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

    public static Props Props(IActorRef client, ICrdts crdts, WatchId? seen) =>
        Akka.Actor.Props.Create(() => new CrdtTail(client, crdts, seen)).WithDeploy(Deploy.Local);

    protected override void PreStart() => Context.Watch(_client);

    protected override void PostStop()
    {
        _gone.Cancel();
        _gone.Dispose();
    }

    private async Task FollowAsync(ICrdts crdts, CrdtName name, WatchId? seen, CancellationToken gone)
    {
        var self = Self;
        await foreach (var message in ResumableWatch.FollowAsync(crdts, name, seen, gone))
            self.Tell(message);
    }
}
