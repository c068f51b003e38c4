using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Accepting;
using ActorDist.Core.Consensus.Proposing;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Registers;

namespace ActorDist.Core.Tests.Consensus.Search;

/// <summary>One node's state in the search. It is built by replaying the node's inputs on a new replica.</summary>
internal sealed class SearchNode
{
    private readonly Outbox _outbox = new();
    private readonly List<RegisterRecord> _unsynced = [];
    private ReplicaOptions _options;
    private Replica _replica;

    public SearchNode(int number, Configuration first, byte[]? command, IQuorumRule? quorums = null)
    {
        _options = new ReplicaOptions(
            TestCluster.Id(number), 1, "search", new StateMachineSet(new RegisterStateMachine()), new JitteredBackoff(1, 1, () => 0))
        {
            Quorums = quorums ?? new MajorityQuorum(),
        };
        Store.Saved = _unsynced.Add;
        _replica = new Replica(_options, Store);
        _replica.Install(0, first, _outbox);
        Commit();
        if (command is null)
            return;
        var request = new RegisterRequest(
            TestCluster.Key, RequestPurpose.Command, new Command(new OpId((ulong)number, 1), command), 1000, Tag: null);
        _replica.Submit(0, request, _outbox);
        Drain();
    }

    public MemoryStore Store { get; private set; } = new();

    /// <summary>The messages that the last input caused.</summary>
    public List<Envelope> Sent { get; } = [];

    /// <summary>The records that the last input made durable, including those overwritten before the sync.</summary>
    public List<RegisterRecord> Synced { get; } = [];

    /// <summary>All replies to its clients.</summary>
    public List<Outcome> Answers { get; } = [];

    /// <summary>Whether a crash would make a difference.</summary>
    public bool HasSomethingToLose => Store.HasUncommitted || _replica.Rounds.Any();

    public void Play(SearchInput input, Envelope envelope)
    {
        Sent.Clear();
        Synced.Clear();
        switch (input)
        {
            case SearchInput.Receive:
                _replica.Receive(0, envelope, _outbox);
                break;
            case SearchInput.Commit:
                Commit();
                return;
            default:
                Store = Store.AfterCrash();
                Store.Saved = _unsynced.Add;
                _unsynced.Clear();
                _options = _options with { Incarnation = _options.Incarnation + 1 };
                _replica = new Replica(_options, Store);
                break;
        }

        Drain();
    }

    public string Describe() => Fingerprint.Of(_replica, Store, Answers, _unsynced, _options.Incarnation);

    private void Commit()
    {
        Synced.AddRange(_unsynced);
        _unsynced.Clear();
        _replica.Durable(0, Store.Commit(), _outbox);
        Drain();
    }

    private void Drain()
    {
        Sent.AddRange(_outbox.Messages);
        Answers.AddRange(_outbox.Completions.Select(completion => completion.Outcome));
        _outbox.Clear();
    }
}
