using Akka.Actor;
using Akka.Cluster;
using Akka.Event;
using Akka.Persistence;

namespace Carts;

public interface ICartMessage;

public interface ICartCommand : ICartMessage
{
    string CartId { get; }
}

public sealed record AddItem(string CartId, string Item) : ICartCommand;

public sealed record GetCart(string CartId) : ICartCommand;

public sealed record ItemAdded(string Item) : ICartMessage;

public sealed record CartContents(IReadOnlyList<string> Items) : ICartMessage;

/// <summary>One cart, as a sharded and persistent entity. An item's name identifies it, so a retry adds nothing.</summary>
public sealed class Cart : ReceivePersistentActor
{
    private const int SnapshotInterval = 5;

    private readonly Mistake _mistake;
    private readonly List<string> _items = [];
    private readonly HashSet<string> _addedSinceStart = [];

    public Cart(string id, Mistake mistake)
    {
        _mistake = mistake;
        var port = Cluster.Get(Context.System).SelfAddress.Port;
        PersistenceId = mistake == Mistake.NodeInPersistenceId ? $"cart-{port}-{id}" : $"cart-{id}";

        Recover<SnapshotOffer>(offer => _items.AddRange(((CartContents)offer.Snapshot).Items));
        Recover<ItemAdded>(added => _items.Add(added.Item));

        Command<AddItem>(add => IsRetry(add), add => Sender.Tell(new ItemAdded(add.Item)));
        Command<AddItem>(Add);
        Command<GetCart>(_ => Sender.Tell(new CartContents([.. _items])));

        // The events are never deleted, so a snapshot only saves time.
        Command<SaveSnapshotSuccess>(_ => { });
        Command<SaveSnapshotFailure>(failure => Log.Warning(failure.Cause, "A snapshot of {0} was not saved", PersistenceId));
    }

    public override string PersistenceId { get; }

    protected override void OnPersistFailure(Exception cause, object @event, long sequenceNr)
    {
        base.OnPersistFailure(cause, @event, sequenceNr);
        if (_mistake == Mistake.SwallowedPersistFailure)
            Sender.Tell(@event);
    }

    private bool IsRetry(AddItem add) => _mistake switch
    {
        Mistake.NoDeduplication => false,
        Mistake.ForgetfulDeduplication => _addedSinceStart.Contains(add.Item),
        _ => _items.Contains(add.Item),
    };

    private void Add(AddItem add)
    {
        var added = new ItemAdded(add.Item);
        switch (_mistake)
        {
            case Mistake.MemoryOnly:
                _items.Add(added.Item);
                Sender.Tell(added);
                break;
            case Mistake.ReplyBeforePersist:
                Sender.Tell(added);
                Persist(added, Apply);
                break;
            default:
                Persist(added, stored =>
                {
                    Apply(stored);
                    Sender.Tell(stored);
                });
                break;
        }
    }

    private void Apply(ItemAdded added)
    {
        var before = new CartContents([.. _items]);
        _items.Add(added.Item);
        _addedSinceStart.Add(added.Item);
        if (LastSequenceNr % SnapshotInterval != 0)
            return;

        SaveSnapshot(_mistake switch
        {
            Mistake.EarlySnapshot => before,
            Mistake.MutableSnapshot => new CartContents(_items),
            _ => new CartContents([.. _items]),
        });
    }
}
