using Akka.Actor;
using Akka.DistributedData;

namespace Carts;

/// <summary>The carts of <see cref="Mistake.LocalWrite"/>. Only later gossip takes an item to the other nodes.</summary>
public sealed class ReplicatedCarts : ReceiveActor
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    public ReplicatedCarts()
    {
        var replicator = DistributedData.Get(Context.System).Replicator;
        Receive<AddItem>(add => replicator.Tell(
            Dsl.Update(KeyOf(add), GSet<string>.Empty, WriteLocal.Instance, (Sender, add.Item), items => items.Add(add.Item))));
        Receive<UpdateSuccess>(reply =>
        {
            var (client, item) = ((IActorRef, string))reply.Request;
            client.Tell(new ItemAdded(item));
        });

        Receive<GetCart>(get => replicator.Tell(Dsl.Get(KeyOf(get), new ReadAll(Timeout), Sender)));
        Receive<GetSuccess>(reply => ((IActorRef)reply.Request).Tell(new CartContents([.. (GSet<string>)reply.Data])));
        Receive<NotFound>(reply => ((IActorRef)reply.Request).Tell(new CartContents([])));

        // The route's own timeout answers the client.
        Receive<GetFailure>(_ => { });
    }

    private static GSetKey<string> KeyOf(ICartCommand command) => new(command.CartId);
}
