using Akka.Actor;
using Akka.Persistence;

namespace Shop;

/// <summary>Keeps the visitors of one page in memory. Cluster.Sharding runs one per page.</summary>
public sealed class Visits : ReceiveActor
{
    public Visits()
    {
        var visitors = new List<long>();
        Receive<Visit>(visit =>
        {
            visitors.Add(visit.Visitor);
            Sender.Tell(visitors.Count);
        });
        Receive<Read>(_ => Sender.Tell(visitors.ToArray()));
    }

    /// <summary>Records a visit. The reply is the number of visits so far.</summary>
    public sealed record Visit(string Page, long Visitor);

    /// <summary>Asks for all visitors of a page.</summary>
    public sealed record Read(string Page);
}

/// <summary>Persists each visit, so the list survives a move to another node.</summary>
public sealed class SavedVisits : ReceivePersistentActor
{
    private readonly List<long> _visitors = [];

    public SavedVisits(string page)
    {
        PersistenceId = $"visits-{page}";
        Recover<long>(visitor => _visitors.Add(visitor));
        Command<Visits.Visit>(visit => Persist(visit.Visitor, visitor =>
        {
            _visitors.Add(visitor);
            Sender.Tell(_visitors.Count);
        }));
        Command<Visits.Read>(_ => Sender.Tell(_visitors.ToArray()));
    }

    public override string PersistenceId { get; }
}
