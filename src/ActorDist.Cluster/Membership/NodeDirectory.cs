using System.Collections.Immutable;
using ActorDist.Cluster.Faults.Table;
using ActorDist.Management.Membership;
using Akka.Actor;
using Akka.Cluster;
using Akka.Event;

namespace ActorDist.Cluster.Membership;

/// <summary>The names and endpoints of the members known to this node.</summary>
internal sealed class NodeDirectory : INodeNames
{
    private const int MostFormer = 100;

    private static readonly ImmutableSortedDictionary<string, NodeDescription> None =
        ImmutableSortedDictionary.Create<string, NodeDescription>(StringComparer.Ordinal);

    private readonly Lock _writing = new();
    private volatile ImmutableSortedDictionary<string, NodeDescription> _members = None;
    private volatile IReadOnlyList<Greeting> _contacts = [];
    private ImmutableSortedDictionary<string, NodeDescription> _byAddress = None;
    private NodeDescription[] _former = [];
    private long _version;

    /// <summary>A remote message, serialized by <see cref="MembershipSerializer"/>.</summary>
    public interface IMessage;

    /// <summary>The known members, and the restarted nodes that serve before they have joined, by address.</summary>
    public IEnumerable<NodeDescription> Nodes => Volatile.Read(ref _byAddress).Values;

    /// <summary>The last 100 removed members.</summary>
    public IReadOnlyList<NodeDescription> Former => Volatile.Read(ref _former);

    /// <summary>Changes with every change of <see cref="Nodes"/>.</summary>
    public long Version => Volatile.Read(ref _version);

    /// <summary>The nodes that introduced themselves as members. A dead process stays here until Akka removes it.</summary>
    internal IEnumerable<NodeDescription> Members => _members.Values;

    /// <summary>The latest greeting of each peer that this node has a working link to, while one of the two is not Up.</summary>
    internal IReadOnlyList<Greeting> Contacts => _contacts;

    IEnumerable<(string Name, string Address)> INodeNames.Addresses => Nodes.Select(node => (node.Name, node.Address));

    /// <summary>Returns a member's name from its role, such as "name-n1", which is available from its first gossip.</summary>
    public static string NameOf(Member member) => MemberNames.FromRole(member) ?? "";

    /// <summary>The role that carries a node's name.</summary>
    public static string RoleOf(string name) => MemberNames.RolePrefix + name;

    /// <summary>Publishes this node's endpoints to its peers. Call it once the listeners are bound.</summary>
    public static void Announce(ActorSystem system, NodeDescription self) =>
        system.ActorSelection("/user/" + Keeper.Name).Tell(self);

    internal NodeDescription? At(Address address) => Volatile.Read(ref _byAddress).GetValueOrDefault(address.ToString());

    internal void SetContacts(IReadOnlyList<Greeting> contacts)
    {
        _contacts = contacts;
        Publish(haveMembersChanged: false);
    }

    private void Put(NodeDescription node)
    {
        if (_members.GetValueOrDefault(node.Address) == node)
            return;
        _members = _members.SetItem(node.Address, node);
        Publish(haveMembersChanged: true);
    }

    private void Remove(string address)
    {
        if (_members.TryGetValue(address, out var gone))
            Volatile.Write(ref _former, [.. _former.TakeLast(MostFormer - 1), gone]);
        _members = _members.Remove(address);
        Publish(haveMembersChanged: true);
    }

    /// <summary>A contact hides the dead process at its address, which Akka cannot remove while another member is unreachable.</summary>
    private void Publish(bool haveMembersChanged)
    {
        lock (_writing)
        {
            var nodes = _members;
            foreach (var contact in _contacts.Select(greeting => greeting.Node))
            {
                if (nodes.GetValueOrDefault(contact.Address)?.Uid != contact.Uid)
                    nodes = nodes.SetItem(contact.Address, contact);
            }

            if (!haveMembersChanged && nodes.Values.SequenceEqual(_byAddress.Values))
                return;
            Volatile.Write(ref _byAddress, nodes);
            Interlocked.Increment(ref _version);
        }
    }

    /// <summary>
    /// Announces this node to other members and stores their announcements. It repeats periodically, because a message to a restarted node
    /// can be lost on a stale connection to the previous incarnation.
    /// </summary>
    public sealed class Keeper : UntypedActor, IWithTimers
    {
        private static readonly TimeSpan Again = TimeSpan.FromSeconds(2);

        /// <summary>The actor's name under /user. Peers address it by this name.</summary>
        public const string Name = "node-directory";

        private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(Context.System);
        private readonly ClusterVersion _clusterVersion = ClusterVersion.Get(Context.System);
        private readonly NodeDirectory _directory;
        private readonly HashSet<string> _refused = new(StringComparer.Ordinal);
        private readonly DeadCopies _deadCopies = new();
        private NodeDescription? _self;

        /// <summary>Created through <see cref="Props"/>.</summary>
        public Keeper(NodeDirectory directory) => _directory = directory;

        /// <inheritdoc />
        public ITimerScheduler Timers { get; set; } = null!;

        /// <summary>Creates the props of the actor that maintains the given directory.</summary>
        public static Props Props(NodeDirectory directory) => Akka.Actor.Props.Create(() => new Keeper(directory));

        /// <inheritdoc />
        protected override void PreStart()
        {
            _cluster.Subscribe(
                Self, ClusterEvent.SubscriptionInitialStateMode.InitialStateAsEvents, typeof(ClusterEvent.IMemberEvent));
            Context.System.EventStream.Subscribe(Self, typeof(ClusterVersion.Raised));
            Timers.StartPeriodicTimer(nameof(Tick), Tick.Instance, Again);
        }

        /// <inheritdoc />
        protected override void PostStop() => _cluster.Unsubscribe(Self);

        /// <inheritdoc />
        protected override void OnReceive(object message)
        {
            switch (message)
            {
                case ClusterEvent.MemberJoined { Member: var member }:
                    Introduce(member);
                    break;
                case ClusterEvent.MemberUp { Member: var member }:
                    Introduce(member);
                    break;
                case ClusterEvent.MemberRemoved { Member: var member } when !PreviousProcess.Is(member, _cluster.SelfUniqueAddress):
                    _directory.Remove(member.Address.ToString());
                    _deadCopies.Forget(member.Address.ToString());
                    break;
                case NodeDescription node when string.Equals(node.Address, _cluster.SelfAddress.ToString(), StringComparison.Ordinal):
                    Describe(node);
                    break;
                case Tick or ClusterVersion.Raised when _self is not null:
                    Describe(_self);
                    break;
                case NodeDescription node when _self?.Refusal(node) is { } refusal:
                    // Removing the node from the directory stops all requests to it. Log once, because it announces itself every 2 s.
                    _directory.Remove(node.Address);
                    if (_refused.Add(refusal))
                        Context.GetLogger().Error("{Refusal}. The nodes are incompatible", refusal);

                    // An outdated member would be given shards that it cannot serve.
                    if (node.NewestWire < _clusterVersion.Current && IsMember(node) && IsInOwnCluster())
                        Downing.Down(_cluster, Address.Parse(node.Address));
                    break;
                case NodeDescription node:
                    if (IsMember(node) && ClusterVersion.MayAdopt(node, ReplicaMembership.Get(Context.System).ClusterId, _directory.Nodes))
                        _clusterVersion.Raise(node.OldestWire);
                    Store(node);
                    break;
                case ClusterEvent.IMemberEvent or Tick or ClusterVersion.Raised:
                    break;
                default:
                    Unhandled(message);
                    break;
            }
        }

        private void Store(NodeDescription node)
        {
            _directory.Put(node);
            foreach (var address in _deadCopies.Hear(node, _directory.Members, Environment.TickCount64))
                _directory.Remove(address);
        }

        private bool IsMember(NodeDescription node) => _cluster.State.Members.Any(one => one.UniqueAddress.Uid == node.Uid);

        /// <summary>A node with another cluster's disk can join through its seeds, but does not find its replicas there.</summary>
        private bool IsInOwnCluster() =>
            ReplicaMembership.Get(Context.System).Current is { } quorum && quorum.IsMajority(quorum.Members);

        private void Describe(NodeDescription self)
        {
            _self = self with
            {
                OldestWire = Math.Max(self.OldestWire, _clusterVersion.Current),
                ClusterId = ReplicaMembership.Get(Context.System).ClusterId,
            };
            Store(_self);
            foreach (var member in _cluster.State.Members)
            {
                Introduce(member);
            }
        }

        private void Introduce(Member member)
        {
            // Ignore the UID. A message to this node's previous process would arrive here, and start another round of introductions.
            if (_self is not null && !member.Address.Equals(_cluster.SelfAddress) && _cluster.IsParticipant(member, _directory))
            {
                Context.ActorSelection(new RootActorPath(member.Address) / "user" / Name).Tell(_self);
            }
        }

        private sealed record Tick : INoSerializationVerificationNeeded
        {
            private Tick()
            {
            }

            public static Tick Instance { get; } = new();
        }
    }
}
