using ActorDist.Management.Commands;
using Akka.Actor;

namespace ActorDist.Cluster.Registers.Palettes;

/// <summary>Serves one <c>register watch</c> until the client leaves or the quorum is lost.</summary>
internal sealed class RegisterTail : ReceiveActor
{
    private readonly CancellationTokenSource _stopped = new();

    public RegisterTail(IActorRef client, RegisterQueries queries, string name, long? after, long count)
    {
        var isFirst = true;
        Receive<RegisterEntry>(entry =>
        {
            after = entry.Version;
            client.Tell(RegisterRows.Watched(entry, isFirst, isLast: --count == 0));
            isFirst = false;
            if (count > 0)
                Next();
        });
        Receive<Status.Failure>(failure => client.Tell(new ErroredCommandResponse(
            after is null ? failure.Cause.Message : $"{failure.Cause.Message} Resume with --after {after}.")));
        Receive<Terminated>(_ => Context.Stop(Self));
        Context.Watch(client);
        Next();

        void Next() => _ = queries.WatchAsync(name, after, Timeout.InfiniteTimeSpan, _stopped.Token).PipeTo(Self);
    }

    public static Props Props(IActorRef client, RegisterQueries queries, string name, long? after, long count) =>
        Akka.Actor.Props.Create(() => new RegisterTail(client, queries, name, after, count)).WithDeploy(Deploy.Local);

    protected override void PostStop()
    {
        _stopped.Cancel();
        _stopped.Dispose();
    }
}
