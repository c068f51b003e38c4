using Akka.Actor;
using Akka.DistributedData;

namespace PlainAkka;

public sealed record AddServers(string Request, uint Count);
public sealed record ServersAdded;
public sealed record CountServers;
public sealed record ServerCount(ulong Servers);

/// <summary>
/// The executed requests, as a grow-only set whose sum is the number of servers. One element is both the effect and its record, so no
/// crash can separate them, and adding it again changes nothing.
/// </summary>
public sealed class ServerCounter : ReceiveActor
{
    private static readonly GSetKey<string> Key = new("requests");
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(3);

    public ServerCounter(IActorRef replicator)
    {
        Receive<AddServers>(add => replicator.Tell(
            Dsl.Update(Key, GSet<string>.Empty, new WriteMajority(Timeout), Sender, set => set.Add($"{add.Count} {add.Request}"))));
        Receive<UpdateSuccess>(reply => Reply(reply.Request, new ServersAdded()));
        Receive<IUpdateFailure>(reply => Reply(reply.Request, new Unknown("No majority confirmed the update of the set.")));

        Receive<CountServers>(_ => replicator.Tell(Dsl.Get(Key, new ReadMajority(Timeout), Sender)));
        Receive<GetSuccess>(reply => Reply(reply.Request, new ServerCount(Sum(reply.Get(Key)))));
        Receive<NotFound>(reply => Reply(reply.Request, new ServerCount(0)));
        Receive<GetFailure>(reply => Reply(reply.Request, new Unknown("No majority answered the read of the set.")));
    }

    public static Props Props(IActorRef replicator) => Akka.Actor.Props.Create(() => new ServerCounter(replicator));

    /// <summary>An ID that was sent with different counts is counted once, with the largest.</summary>
    private static ulong Sum(GSet<string> requests) => (ulong)requests.Elements
        .Select(element => element.Split(' ', 2))
        .GroupBy(parts => parts[1], parts => long.Parse(parts[0]))
        .Sum(counts => counts.Max());

    private static void Reply(object client, object message) => ((IActorRef)client).Tell(message);
}
