using System.Text;
using ActorDist.Cluster.Events;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Channel;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Registers.Watching;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Proposing;
using ActorDist.Core.Consensus.Reconfiguring;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Registers;
using ActorDist.Core.Tests.Consensus;
using Xunit;
using Schema = ActorDist.Cluster.Registers.Schema;

namespace ActorDist.Cluster.Tests.Registers.Replication;

/// <summary>Three replicas with their operation desks, in virtual time. Frames take one millisecond, and forwards can be held back.</summary>
internal sealed class DeskCluster : IReplicaChannel
{
    private const long Timeout = 5000;
    private readonly Queue<Schema.Frame> _network = new();
    private readonly Node[] _nodes;
    private ulong _sessions;
    private long _now;

    public DeskCluster()
    {
        var configuration = Configuration.Stable(1, Enumerable.Range(1, 3).Select(i => new Member(new ReplicaId(0, (ulong)i), $"n{i}")));
        var affinity = new Affinity(isByKey: false, new StateMachineSet(new RegisterStateMachine()));
        var preferred = affinity.Preferred(new RegisterKey("register/any"), configuration, default);
        _nodes = [.. configuration.Members.OrderBy(member => member.Id != preferred).Select(member => new Node(member, this))];
        foreach (var node in _nodes)
            node.Replica.Install(0, configuration, node.Outbox);
    }

    /// <summary>While true, forwards go to <see cref="Held"/> instead of the preferred proposer.</summary>
    public bool HoldsForwards { get; set; }

    public List<Schema.Forward> Held { get; } = [];

    /// <summary>While true, the node that takes the operations receives nothing.</summary>
    public bool IsOriginDeaf { get; set; }

    /// <summary>While true, all messages from the preferred proposer are lost.</summary>
    public bool IsPreferredSilent { get; set; }

    public int ForwardsSent { get; private set; }

    public int PreparesByOrigin { get; private set; }

    private Node Preferred => _nodes[0];

    private Node Origin => _nodes[1];

    /// <summary>Starts an operation at a node that is not the preferred proposer.</summary>
    public Operation Start(RegisterKey key, byte[] body, IdempotentOperation? named = null) => StartAt(1, key, body, named);

    /// <summary>Starts an operation at node 0, 1 or 2. Node 0 is the preferred proposer.</summary>
    public Operation StartAt(int index, RegisterKey key, byte[] body, IdempotentOperation? named = null)
    {
        var node = _nodes[index];
        var operation = new Operation(key, body, named, read: null, stays: false, Timeout);
        node.Desk.Take(operation, node.Replica, _now, node.Outbox);
        return operation;
    }

    /// <summary>Pauses a node. Its frames wait for it in order, as they do in a socket.</summary>
    public void Stall(int index, long milliseconds) => _nodes[index].StalledUntil = _now + milliseconds;

    public async Task<Outcome> FinishAsync(Operation operation)
    {
        RunUntil(() => operation.IsAnswered);
        return (await operation.Task).Outcome;
    }

    /// <summary>Runs a command on the third node in a new session, which uses up one of the register's operation records.</summary>
    public void Bystander(RegisterKey key, byte[] body) =>
        Submit(new RegisterRequest(key, RequestPurpose.Command, new Command(new OpId(++_sessions, 1), body) { Settled = 1 }, 0, null));

    public RegisterState Read(RegisterKey key) => Submit(new RegisterRequest(key, RequestPurpose.Inspect, null, 0, null)).State!;

    /// <summary>The numbers in a register whose appends each add a number and a comma.</summary>
    public IEnumerable<int> Appended(RegisterKey key) =>
        Encoding.UTF8.GetString(Read(key).Content.Span).Split(',', StringSplitOptions.RemoveEmptyEntries).Select(int.Parse);

    /// <summary>Checks that each append, numbered by its position, took effect as often as its outcome says.</summary>
    public void AssertAppendsMatch(RegisterKey key, IEnumerable<Outcome> outcomes, int seed)
    {
        var applied = Appended(key).ToLookup(number => number);
        foreach (var (number, outcome) in outcomes.Index())
        {
            var times = applied[number].Count();
            Assert.True(
                (outcome.Kind, times) is (OutcomeKind.Done, 1) or (OutcomeKind.Failed, 0) or (OutcomeKind.Unknown, 0 or 1),
                $"seed {seed}: append {number} ended as {outcome.Kind} and was applied {times} times");
        }
    }

    public void Release(RegisterKey key, OpId keyed) =>
        Submit(new RegisterRequest(key, RequestPurpose.Release, null, 0, null) { Archived = [keyed] });

    public void Collect(RegisterKey key)
    {
        Preferred.Replica.Collect(_now, [key], _now + Timeout, Preferred.Outbox);
        RunUntil(() => Array.TrueForAll(_nodes, node => node.Store.Load(key, out _) is null));
    }

    /// <summary>Delivers the held forwards and lets the preferred proposer finish them.</summary>
    public void DeliverHeld()
    {
        foreach (var forward in Held)
            Preferred.Desk.TakeForward(Origin.Id, forward, Preferred.Replica, _now, Preferred.Outbox);
        Held.Clear();
        RunUntil(() => !Preferred.Replica.Rounds.Any());
    }

    public void RunFor(long milliseconds)
    {
        var end = _now + milliseconds;
        RunUntil(() => _now >= end);
    }

    void IReplicaChannel.Send(ReplicaId to, Schema.Frame frame) => _network.Enqueue(frame);

    private Outcome Submit(RegisterRequest request)
    {
        var node = _nodes[2];
        node.Last = null;
        node.Replica.Submit(_now, request with { Deadline = _now + Timeout }, node.Outbox);
        RunUntil(() => node.Last is not null);
        return node.Last!.Value;
    }

    private void RunUntil(Func<bool> holds)
    {
        for (var end = _now + (2 * Timeout); !holds(); _now++)
        {
            Assert.True(_now < end, "the cluster made no progress");
            for (var left = _network.Count; left > 0; left--)
            {
                var frame = ReceivedFrame.Decode(_network.Dequeue());
                _nodes.Single(node => node.Id == frame.To).Inbox.Enqueue(frame);
            }

            foreach (var node in _nodes.Where(node => node.StalledUntil <= _now))
            {
                while (node.Inbox.TryDequeue(out var frame))
                    Deliver(node, frame);
                node.Step(_now);
            }
        }
    }

    private void Deliver(Node node, ReceivedFrame frame)
    {
        if (node == Origin && IsOriginDeaf)
            return;
        if (frame.From == Preferred.Id && IsPreferredSilent)
            return;
        ForwardsSent += frame.Forwards.Count;
        PreparesByOrigin += frame.Messages.Count(each => each.From == Origin.Id && each.Message is RegisterProtocol.Prepare);
        node.Desk.Heard(frame.From, _now);
        foreach (var envelope in frame.Messages)
            node.Replica.Receive(_now, envelope, node.Outbox);
        foreach (var reply in frame.Replies)
            node.Desk.TakeReply(reply, node.Replica, _now, node.Outbox);
        foreach (var forward in frame.Forwards)
        {
            if (HoldsForwards)
                Held.Add(forward);
            else
                node.Desk.TakeForward(frame.From, forward, node.Replica, _now, node.Outbox);
        }
    }

    private sealed class Node
    {
        private readonly OutgoingFrames _frames;

        public Node(Member member, IReplicaChannel channel)
        {
            var machines = new StateMachineSet(new RegisterStateMachine(), new ConfigurationStateMachine());
            var options = new EngineOptions(member, 1, machines, RegisterSettings.Usual(3), fatal => Assert.Fail(fatal.Message));
            var events = new NodeEventLog("node", 1, EventSettings.Usual, TimeProvider.System);
            Id = member.Id;
            _frames = new OutgoingFrames(Id, channel) { Cluster = "test" };
            Desk = new OperationTracker(options, _frames, events, new ChosenFeed(), new ArchiveCandidates());
            var backoff = new JitteredBackoff(4, 200, new Random((int)Id.Low).NextDouble);
            Replica = new Replica(options.ReplicaOptions("test") with { Backoff = backoff, IsReturning = false }, Store);
        }

        public ReplicaId Id { get; }

        public MemoryStore Store { get; } = new();

        public Outbox Outbox { get; } = new();

        public OperationTracker Desk { get; }

        public Replica Replica { get; }

        public Queue<ReceivedFrame> Inbox { get; } = new();

        public long StalledUntil { get; set; }

        public Outcome? Last { get; set; }

        public void Step(long now)
        {
            Replica.Tick(now, Outbox);
            Desk.Tick(Replica, now, Outbox);
            if (Store.HasUncommitted)
                Replica.Durable(now, Store.Commit(), Outbox);
            for (var i = 0; i < Outbox.Completions.Count; i++)
            {
                Last = Outbox.Completions[i].Outcome;
                Desk.Complete(Outbox.Completions[i], Replica, now, Outbox);
            }

            foreach (var envelope in Outbox.Messages)
                _frames.Add(envelope);
            Outbox.Clear();
            _frames.Flush(now);
        }
    }
}
