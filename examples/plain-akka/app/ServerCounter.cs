using Akka.Actor;
using Akka.Cluster;
using Akka.DistributedData;

namespace PlainAkka;

public sealed record AddServers(uint Count);
public sealed record ServersAdded;
public sealed record CountServers;
public sealed record ServerCount(ulong Servers);

/// <summary>The number of servers, as a CRDT. Each node increments its own entry, and the value is the sum of the entries.</summary>
public sealed class ServerCounter : ReceiveActor
{
    private static readonly GCounterKey Key = new("servers");
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(3);

    public ServerCounter(IActorRef replicator)
    {
        var self = Cluster.Get(Context.System).SelfUniqueAddress;

        // The sender travels as the request context, which the replicator returns in its reply.
        Receive<AddServers>(add => replicator.Tell(
            Dsl.Update(Key, GCounter.Empty, new WriteMajority(Timeout), Sender, counter => counter.Increment(self, add.Count))));
        Receive<UpdateSuccess>(reply => Reply(reply.Request, new ServersAdded()));
        Receive<IUpdateFailure>(reply => Reply(reply.Request, new Unknown("No majority confirmed the update of the counter.")));

        Receive<CountServers>(_ => replicator.Tell(Dsl.Get(Key, new ReadMajority(Timeout), Sender)));
        Receive<GetSuccess>(reply => Reply(reply.Request, new ServerCount(reply.Get(Key).Value)));
        Receive<NotFound>(reply => Reply(reply.Request, new ServerCount(0)));
        Receive<GetFailure>(reply => Reply(reply.Request, new Unknown("No majority answered the read of the counter.")));
    }

    public static Props Props(IActorRef replicator) => Akka.Actor.Props.Create(() => new ServerCounter(replicator));

    private static void Reply(object client, object message) => ((IActorRef)client).Tell(message);
}
