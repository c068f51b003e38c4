using ActorDist.Cluster.Crdts.Replication;
using ActorDist.Cluster.Storage;
using ActorDist.Core.Consensus.Reconfiguring;
using Akka.Actor;
using Akka.Cluster;
using static ActorDist.Cluster.Crdts.CatchUp.CatchUpProtocol;

namespace ActorDist.Cluster.Crdts.CatchUp;

/// <summary>
/// Speeds up anti-entropy. When a member joins or becomes reachable, this actor compares stored digests with it and fetches the differing
/// keys into the local replicator, a few at a time.
/// </summary>
/// <remarks>
/// DistributedData's gossip carries few keys per message, because each may be large. An empty node would wait minutes for 10,000 keys.
/// Gossip also slows down as keys are added (<see cref="WalkPace"/>), so this actor then compares with a random member periodically.
/// </remarks>
internal sealed class CatchUpActor : ReceiveActor, IWithTimers
{
    /// <summary>The actor's name under /user. Peers address it by this name.</summary>
    public const string Name = "crdt-catch-up";

    /// <summary>The maximum number of concurrent fetches. It bounds memory use and the delay of heartbeats.</summary>
    private const int Window = 16;

    /// <summary>The retry delay after a failed fetch.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    /// <summary>The interval between periodic comparisons grows by this much per key, which keeps the load constant.</summary>
    private static readonly TimeSpan PausePerKey = TimeSpan.FromMilliseconds(1);

    private readonly DurableKeys _keys = DurableKeys.Get(Context.System);
    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(Context.System);
    private readonly StoredStates _states = new(new DurableStates(Context.System));

    /// <summary>Members to compare with. The first is being compared.</summary>
    private readonly List<Address> _members = [];

    private readonly List<IActorRef> _waiting = [];
    private readonly Queue<string> _differing = [];
    private readonly HashSet<string> _reading = new(StringComparer.Ordinal);
    private readonly CrdtReplicator _replicator;
    private readonly TimeSpan _timeout;
    private string _after = "";
    private Page? _page;
    private (long Epoch, long Round) _handingOver;

    public CatchUpActor(TimeSpan timeout)
    {
        (_replicator, _timeout) = (new CrdtReplicator(Context.System, timeout), timeout);
        Receive<ClusterEvent.MemberUp>(up => Add(up.Member.Address));
        Receive<ClusterEvent.ReachableMember>(back => Add(back.Member.Address));
        Receive<ClusterEvent.UnreachableMember>(gone => Remove(gone.Member.Address));
        Receive<ClusterEvent.MemberRemoved>(gone => Remove(gone.Member.Address));
        Receive<HandOver>(order => Sender.Tell(OnHandOver(order)));
        Receive<CompareWithAll>(_ =>
        {
            _waiting.Add(Sender);
            foreach (var member in _cluster.State.Members.Select(member => member.Address).Where(IsReachable))
                AddAgain(member);
            if (_members.Count == 0)
                AskNow();
        });
        Receive<AskPage>(ask => Sender.Tell(_states.PageAfter(ask.After)));
        Receive<Page>(Compare);
        Receive<Fetched>(Read);
        Receive<Ask>(_ => AskNow());
        Receive<Routine>(_ =>
        {
            if (_keys.Count > DurableKeys.Few && _members.Count == 0 && Peers() is { Length: > 0 } peers)
                Add(peers[Random.Shared.Next(peers.Length)]);
            PlanRoutine();
        });
    }

    public ITimerScheduler Timers { get; set; } = null!;

    public static Props Props(TimeSpan timeout) => Akka.Actor.Props.Create(() => new CatchUpActor(timeout));

    protected override void PreStart()
    {
        _cluster.Subscribe(
            Self,
            ClusterEvent.SubscriptionInitialStateMode.InitialStateAsEvents,
            typeof(ClusterEvent.MemberUp),
            typeof(ClusterEvent.MemberRemoved),
            typeof(ClusterEvent.IReachabilityEvent));
        PlanRoutine();
    }

    protected override void PostStop() => _cluster.Unsubscribe(Self);

    private void PlanRoutine() => Timers.StartSingleTimer(nameof(Routine), new Routine(), Math.Max(_keys.Count, DurableKeys.Few) * PausePerKey);

    private void Add(Address member)
    {
        if (member.Equals(_cluster.SelfAddress) || _members.Contains(member))
            return;
        _members.Add(member);
        if (_members.Count == 1)
            AskNow();
    }

    /// <summary>
    /// Starts or polls a handover round, in which this node compares its CRDTs with every reachable old replica. This is needed because a
    /// majority of the new set may include no replica that acknowledged an update.
    /// </summary>
    private StoreReport OnHandOver(HandOver order)
    {
        if (order.Round > 0 && _handingOver != (order.Epoch, order.Round))
        {
            _handingOver = (order.Epoch, order.Round);
            foreach (var replica in order.OldReplicas.Where(IsReachable))
                AddAgain(replica);
        }

        var owed = _members.Count == 0 ? null : $"are compared with those at {_members[0].HostPort()}";
        return new StoreReport(order.Epoch, order.Round, owed);
    }

    /// <summary>
    /// Queues a member even if it is being compared, because the running comparison may have passed keys that changed since.
    /// </summary>
    private void AddAgain(Address member)
    {
        if (_members.Count > 0 && _members[0].Equals(member))
            _members.Add(member);
        else
            Add(member);
    }

    private void Remove(Address member)
    {
        var isCompared = _members.Count > 0 && _members[0].Equals(member);
        _members.RemoveAll(member.Equals);
        if (!isCompared)
            return;
        _after = "";
        AskNow();
    }

    /// <summary>Requests the next page, or repeats the last request.</summary>
    private void AskNow()
    {
        _page = null;
        _differing.Clear();
        _reading.Clear();
        Timers.Cancel(nameof(Ask));
        if (_members.Count == 0)
        {
            _waiting.ForEach(waiting => waiting.Tell(Akka.Done.Instance));
            _waiting.Clear();
            return;
        }

        Context.ActorSelection(new RootActorPath(_members[0]) / "user" / Name).Tell(new AskPage(_after));
        AskAfter(_timeout);
    }

    private void AskAfter(TimeSpan pause) => Timers.StartSingleTimer(nameof(Ask), Ask.Instance, pause);

    private void Compare(Page page)
    {
        if (_page is not null || _members.Count == 0 || !Sender.Path.Address.Equals(_members[0]) || !string.Equals(page.After, _after, StringComparison.Ordinal))
            return;
        _page = page;
        foreach (var state in page.States.Where(state => !_states.Has(state)))
            _differing.Enqueue(state.Key);
        ReadOn(page);
    }

    private void Read(Fetched fetched)
    {
        if (!ReferenceEquals(fetched.Page, _page))
            return;
        if (!fetched.IsMerged)
            AskAfter(Pause);
        else if (_reading.Remove(fetched.Key))
            ReadOn(fetched.Page);
    }

    private void ReadOn(Page page)
    {
        while (_reading.Count < Window && _differing.TryDequeue(out var key))
        {
            _reading.Add(key);
            _ = _replicator.FetchAsync(key, _members[0], CancellationToken.None).PipeTo(
                Self, success: isMerged => new Fetched(page, key, isMerged), failure: _ => new Fetched(page, key, IsMerged: false));
        }

        if (_reading.Count > 0)
        {
            // This timer fires only if the replicator has stopped. Otherwise it replies within its timeout.
            AskAfter(_timeout + Pause);
            return;
        }

        if (page.IsLast)
            _members.RemoveAt(0);
        _after = page.IsLast ? "" : page.States[^1].Key;
        AskNow();
    }

    private bool IsReachable(Address address) =>
        _cluster.State.Members.Any(member => member.Address.Equals(address)) && !_cluster.State.Unreachable.Any(member => member.Address.Equals(address));

    private Address[] Peers() =>
    [
        .. _cluster.State.Members
            .Where(member => member.Status == MemberStatus.Up && !member.Address.Equals(_cluster.SelfAddress) && !_cluster.State.Unreachable.Contains(member))
            .Select(member => member.Address),
    ];

    private sealed record Fetched(Page Page, string Key, bool IsMerged) : INoSerializationVerificationNeeded;

    private sealed record Routine : INoSerializationVerificationNeeded;

    private sealed record Ask : INoSerializationVerificationNeeded
    {
        private Ask()
        {
        }

        public static Ask Instance { get; } = new();
    }
}
