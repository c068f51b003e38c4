using Akka.Actor;
using Akka.Persistence;

namespace Shop;

/// <summary>Persists guest entries across restarts.</summary>
public sealed class GuestBook : ReceivePersistentActor
{
    private readonly List<int> _entries = [];

    public GuestBook(string id, bool thanksFirst)
    {
        PersistenceId = id;
        Recover<int>(entry => _entries.Add(entry));
        Command<Write>(write =>
        {
            var guest = Sender;
            if (thanksFirst)
                guest.Tell(Thanks.Instance);
            PersistAsync(write.Entry, entry =>
            {
                _entries.Add(entry);
                if (!thanksFirst)
                    guest.Tell(Thanks.Instance);
            });
        });
        Command<Read>(_ => Sender.Tell(_entries.ToArray()));
    }

    public override string PersistenceId { get; }

    /// <summary>A guest writes a number.</summary>
    public sealed record Write(int Entry);

    /// <summary>The entry is in the book.</summary>
    public sealed record Thanks
    {
        public static readonly Thanks Instance = new();
    }

    /// <summary>Asks for all entries.</summary>
    public sealed record Read;
}
