using Akka.Actor;
using Akka.Event;

namespace PlainAkka;

public sealed record ScaleUp(string Id, uint Servers);
public sealed record Scaled(string Id, bool Duplicate);

/// <summary>Sent before a rebalance. The default, PoisonPill, cannot be stashed and would stop the entity between its writes.</summary>
public sealed record StopEntity;

/// <summary>
/// Owns one request ID. It looks for a record of the request, adds the servers, and then writes the record.
/// The counter gets the ID too, so a retry after a crash between the two writes adds nothing. The record only marks duplicates.
/// </summary>
public sealed class RequestEntity : ReceiveActor, IWithUnboundedStash
{
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly string _key;
    private readonly IActorRef _counter;
    private readonly IActorRef _store;

    public RequestEntity(string id, IActorRef counter, IActorRef store)
    {
        _key = $"request/{id}";
        _counter = counter;
        _store = store;
        Idle();
    }

    public IStash Stash { get; set; } = null!;

    public static Props Props(string id, IActorRef counter, IActorRef store) =>
        Akka.Actor.Props.Create(() => new RequestEntity(id, counter, store));

    private void Idle()
    {
        Receive<ScaleUp>(request =>
        {
            var client = Sender;
            _store.Tell(new Get(_key));
            Become(() => Checking(request, client));
        });
        Receive<StopEntity>(_ => Context.Stop(Self));
    }

    private void Checking(ScaleUp request, IActorRef client)
    {
        Receive<Found>(found => found.Values.Count > 0, _ => Finish(client, new Scaled(request.Id, Duplicate: true)));
        Receive<Found>(_ =>
        {
            _counter.Tell(new AddServers(request.Id, request.Servers));
            Become(() => Adding(request, client));
        });
        Busy(client);
    }

    private void Adding(ScaleUp request, IActorRef client)
    {
        Receive<ServersAdded>(_ =>
        {
            _store.Tell(new Put(_key, "executed", VectorClock.Empty));
            Become(() => Recording(request, client));
        });
        Busy(client);
    }

    private void Recording(ScaleUp request, IActorRef client)
    {
        Receive<Found>(_ => Finish(client, new Scaled(request.Id, Duplicate: false)));
        Busy(client);
    }

    /// <summary>The counter and the store have their own timeouts, so each wait ends with a reply.</summary>
    private void Busy(IActorRef client)
    {
        Receive<Unknown>(unknown => Finish(client, unknown));
        ReceiveAny(_ => Stash.Stash());
    }

    private void Finish(IActorRef client, object reply)
    {
        _log.Info("Replied {0}", reply);
        client.Tell(reply);
        Become(Idle);
        Stash.UnstashAll();
    }
}
