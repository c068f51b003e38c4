using System.Collections.Immutable;
using Akka.Actor;
using Akka.Cluster.Sharding;
using AkkaCluster = Akka.Cluster.Cluster;

namespace ActorDist.Cluster.Sharding;

/// <summary>
/// Queries each member's shard region separately, sends one <see cref="Result"/> to its parent and stops. Akka's cluster-wide query returns
/// nothing if one region is slow. This one returns the other replies and names the slow region.
/// </summary>
public sealed class RegionSurvey : ReceiveActor, IWithTimers
{
    /// <summary>
    /// The timeout per node. It exceeds <c>shard-region-query-timeout</c> (3 s), so that a region can report a slow shard.
    /// </summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(4);

    private const string DeadlineKey = "deadline";
    private readonly AkkaCluster _cluster = AkkaCluster.Get(Context.System);
    private readonly string _region;
    private readonly Dictionary<Address, Akka.Cluster.Member> _waitingForRegion = [];
    private readonly HashSet<Address> _waitingForCoordinator = [];
    private readonly List<Answer> _answers = [];
    private readonly List<Akka.Cluster.Member> _undeliverable = [];
    private Address? _coordinator;

    /// <summary>Use <see cref="Props"/> to create this actor.</summary>
    public RegionSurvey(string region)
    {
        _region = region;
        Receive<ActorIdentity>(Identified);
        Receive<Counted>(Count);
        Receive<Deadline>(_ => Finish());
    }

    /// <inheritdoc />
    public ITimerScheduler Timers { get; set; } = null!;

    /// <summary>The actor's props.</summary>
    /// <param name="region">The region type.</param>
    public static Props Props(string region) => Akka.Actor.Props.Create(() => new RegionSurvey(region)).WithDeploy(Deploy.Local);

    /// <summary>Path of a region on a node, if <c>guardian-name</c> has its default.</summary>
    public static string RegionPath(Address address, string region) =>
        $"{address}{LocalRegions.DefaultGuardianPath}/{Uri.EscapeDataString(region)}";

    /// <inheritdoc />
    protected override void PreStart()
    {
        Timers.StartSingleTimer(DeadlineKey, Deadline.Instance, Patience);
        foreach (var member in _cluster.State.Members)
        {
            _waitingForRegion.Add(member.Address, member);
            _waitingForCoordinator.Add(member.Address);
            var path = LocalRegions.Of(Context.System).PathAt(member.Address, _region);
            Context.ActorSelection(path).Tell(new Identify($"region {member.Address}"));
            Context.ActorSelection($"{path}Coordinator/singleton").Tell(new Identify($"coordinator {member.Address}"));
        }

        FinishWhenAllAnswered();
    }

    private void Identified(ActorIdentity identity)
    {
        var (kind, address) = ((string)identity.MessageId).Split(' ') switch { var parts => (parts[0], Address.Parse(parts[1])) };
        if (kind is "coordinator")
        {
            _waitingForCoordinator.Remove(address);
            if (identity.Subject is not null)
                _coordinator = address;
        }
        else if (kind is "alive")
        {
            if (_waitingForRegion.Remove(address, out var member) && identity.Subject is null)
                _undeliverable.Add(member);
        }
        else if (identity.Subject is { } region)
        {
            Context.ActorOf(Question.Props(region, address));
        }
        else
        {
            // Check that the member is alive. An empty reply means either that it has no such region or that the query could not be
            // delivered.
            Context.ActorSelection($"{address}/system").Tell(new Identify($"alive {address}"));
        }

        FinishWhenAllAnswered();
    }

    private void Count(Counted counted)
    {
        if (_waitingForRegion.Remove(counted.Address, out var member))
            _answers.Add(new Answer(member, counted.Stats.Stats.ToImmutableDictionary(), [.. counted.Stats.Failed]));
        FinishWhenAllAnswered();
    }

    private void FinishWhenAllAnswered()
    {
        if (_waitingForRegion.Count == 0 && _waitingForCoordinator.Count == 0)
            Finish();
    }

    private void Finish()
    {
        Context.Parent.Tell(new Result(
            [.. _answers.OrderBy(a => a.Member.Address, Akka.Cluster.Member.AddressOrdering)],
            [.. _waitingForRegion.Values.Concat(_undeliverable).OrderBy(m => m.Address, Akka.Cluster.Member.AddressOrdering)],
            _coordinator));
        Context.Stop(Self);
    }

    /// <summary>One region's reply.</summary>
    /// <param name="Member">Its node.</param>
    /// <param name="Entities">Entities by shard, for the shards that answered.</param>
    /// <param name="FailedShards">Shards that did not answer their region; their entities are unknown.</param>
    public sealed record Answer(Akka.Cluster.Member Member, ImmutableDictionary<string, int> Entities, ImmutableArray<string> FailedShards)
    {
        /// <summary>Whether the shard lives here.</summary>
        public bool Has(string shard) => Entities.ContainsKey(shard) || FailedShards.Contains(shard, StringComparer.Ordinal);
    }

    /// <summary>The replies of all regions.</summary>
    /// <param name="Answers">The nodes that host a region of the type, in address order.</param>
    /// <param name="Silent">The nodes that did not reply in time. Their shards are unknown.</param>
    /// <param name="Coordinator">The shard coordinator's node, or null if it was not found.</param>
    public sealed record Result(ImmutableArray<Answer> Answers, ImmutableArray<Akka.Cluster.Member> Silent, Address? Coordinator);

    private sealed record Counted(Address Address, ShardRegionStats Stats) : INoSerializationVerificationNeeded;

    /// <summary>Queries one region. The reply has no sender, so each query needs its own actor to identify it.</summary>
    private sealed class Question : ReceiveActor
    {
        private readonly IActorRef _region;

        public Question(IActorRef region, Address address)
        {
            _region = region;
            Receive<ShardRegionStats>(stats =>
            {
                Context.Parent.Tell(new Counted(address, stats));
                Context.Stop(Self);
            });
        }

        public static Props Props(IActorRef region, Address address) =>
            Akka.Actor.Props.Create(() => new Question(region, address)).WithDeploy(Deploy.Local);

        protected override void PreStart() => _region.Tell(GetShardRegionStats.Instance);
    }

    private sealed class Deadline : INoSerializationVerificationNeeded
    {
        private Deadline()
        {
        }

        public static Deadline Instance { get; } = new();
    }
}
