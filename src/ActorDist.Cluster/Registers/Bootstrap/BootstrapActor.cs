using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Membership.Joining;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Replicas;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Bootstrap;
using Akka.Actor;
using Akka.Event;
using static ActorDist.Cluster.Registers.Bootstrap.BootstrapProtocol;
using Member = ActorDist.Core.Consensus.Member;

namespace ActorDist.Cluster.Registers.Bootstrap;

/// <summary>
/// Runs the bootstrap protocol (<see cref="Founding"/>) until this node knows the replica set. It keeps answering other
/// nodes afterwards.
/// </summary>
internal sealed class BootstrapActor : ReceiveActor, IWithTimers
{
    /// <summary>The actor's name under /user, the same on every node.</summary>
    public const string Name = "replica-founding";

    /// <summary>How long a silent seed delays a bootstrap if it may be skipped. It may be a replica that is still starting.</summary>
    private const long SeedWaitMs = 10_000;

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(300);
    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(Context.System);
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly ReplicaEngine _engine;
    private readonly NodeDirectory _directory;
    private readonly Member _self;
    private readonly Founding _founding;
    private readonly LifecycleBoard _board = LifecycleBoard.Get(Context.System);
    private readonly RegisterSettings _settings;
    private readonly IReadOnlyList<Address> _seeds;
    private readonly bool? _isFounder;
    private readonly long _began = Environment.TickCount64;
    private readonly HashSet<string> _plain = new(StringComparer.Ordinal);
    private string? _said;

    /// <summary>Created through <see cref="Props"/>.</summary>
    public BootstrapActor(
        ReplicaEngine engine, NodeDirectory directory, Member self, bool? isFounder, RegisterSettings settings, IReadOnlyList<Address> seeds)
    {
        (_engine, _directory, _self, _isFounder, _settings, _seeds) = (engine, directory, self, isFounder, settings, seeds);
        _founding = new Founding(isFounder ?? false, settings.FoundingReplicas) { JoinsOnly = settings.JoinsOnly };
        Receive<Ask>(_ => Sender.Tell(new Told(Standing)));
        Receive<ActorIdentity>(identity =>
        {
            if (identity is { Subject: null, MessageId: string member })
                _plain.Add(member);
        });
        ReceiveAsync<Join>(JoinAsync);
        ReceiveAsync<Told>(told => DoAsync(_founding.Hear(Standing, told.Standing)));
        ReceiveAsync<Tick>(_ => LookAsync());
    }

    /// <inheritdoc />
    public ITimerScheduler Timers { get; set; } = null!;

    private Standing Standing =>
        new(_self, _engine.Cluster, _engine.Replica?.Configuration ?? Configuration.None) { IsFirstSeed = _isFounder == true };

    /// <summary>Creates the actor's props.</summary>
    /// <param name="engine">The node's engine.</param>
    /// <param name="directory">The members' names and replica IDs.</param>
    /// <param name="self">This node's name and replica ID.</param>
    /// <param name="isFounder">Whether this node is the first seed. If null, the oldest member bootstraps the cluster.</param>
    /// <param name="settings">The size of the initial replica set, and whether this node may bootstrap it.</param>
    /// <param name="seeds">The seed nodes.</param>
    public static Props Props(
        ReplicaEngine engine, NodeDirectory directory, Member self, bool? isFounder, RegisterSettings settings, IReadOnlyList<Address> seeds) =>
        Akka.Actor.Props.Create(() => new BootstrapActor(engine, directory, self, isFounder, settings, seeds));

    /// <inheritdoc />
    protected override void PreStart() => Timers.StartPeriodicTimer(nameof(Tick), Tick.Instance, TimeSpan.Zero, Interval);

    private async Task JoinAsync(Join join)
    {
        var asker = Sender;
        await DoAsync(Founding.Join(Standing, join.Cluster));
        asker.Tell(new Told(Standing));
    }

    private Task LookAsync()
    {
        if (Standing.Configuration.Epoch > 0)
        {
            Timers.CancelAll();
            if (_settings.Permit?.Consume() is { } error)
                _log.Info("The used bootstrap permit could not be deleted: {Error}", error);
            return Task.CompletedTask;
        }

        var members = _cluster.State.Members.Where(MayParticipate).ToList();
        if (_isFounder is null)
        {
            // If the cluster has members without ActorDist, wait until Up before claiming to be the oldest. Two nodes that join through
            // such members may not see each other earlier.
            var self = _cluster.SelfMember;
            _founding.IsOldest = (_plain.Count == 0 || self.Status == Akka.Cluster.MemberStatus.Up)
                && members.TrueForAll(member => member.UniqueAddress.Equals(_cluster.SelfUniqueAddress) || self.IsOlderThan(member));
        }

        var others = Others().ToDictionary(node => ReplicaNodes.IdOf(node), node => node.Address);
        foreach (var address in others.Values)
            Peer(address).Tell(Ask.Instance);
        _founding.Obstacle = Obstacle(members.Count);
        return DoAsync(_founding.Look(Standing, members.Count, others.Keys));
    }

    private string? Obstacle(int members)
    {
        if (_board.Status.Existing is { } node)
            return $"{node} belongs to an existing cluster, which this node will join. If that cluster is lost, stop {node} and restart this node";

        // A cluster that awaits a restore serves no data, so it needs no permit.
        if (_settings.Permit is { } permit && !_settings.AwaitsRestore)
            return permit.Obstacle(Others().Select(other => other.Name).Append(_self.Name));
        var silent = _seeds.Except(_cluster.State.Members.Select(member => member.Address)).FirstOrDefault();
        if (silent is null || members < _settings.FoundingReplicas)
            return null;

        var reason = $"the seed {silent.Host}:{silent.Port} has not joined, and may belong to an existing cluster.";
        if (!_settings.SkipsSilentSeeds && !_settings.AwaitsRestore)
            return $"{reason} Start it, or remove it from the seeds if it is gone for good";
        return Environment.TickCount64 - _began < SeedWaitMs ? $"{reason} It gets {SeedWaitMs / 1000} s to answer" : null;
    }

    /// <summary>
    /// Whether a member may run ActorDist. An application can overwrite the role, so a member without it counts until it confirms that
    /// it lacks this actor.
    /// </summary>
    private bool MayParticipate(Akka.Cluster.Member member)
    {
        if (_cluster.IsParticipant(member, _directory))
            return true;
        var id = member.UniqueAddress.ToString();
        if (_plain.Contains(id))
            return false;
        Peer(member.Address.ToString()).Tell(new Identify(id));
        return true;
    }

    private async Task DoAsync(FoundingStep step)
    {
        // A new cluster has nothing to roll back to.
        if (step.Announce && _directory.Nodes.All(node => node.NewestWire >= ClusterVersion.Newest))
            ClusterVersion.Get(Context.System).Raise(ClusterVersion.Newest);
        try
        {
            if (step.Bind is { } cluster)
                await _engine.CallAsync((engine, now) => engine.JoinCluster(cluster, now));
            if (step.Install is { } configuration)
            {
                await _engine.CallAsync((engine, now) => engine.Replica!.Install(now, configuration, engine.Outbox));
                Self.Tell(Tick.Instance);
            }
        }
        catch (OperationCanceledException)
        {
            _log.Debug("The bootstrap cannot continue, because the replica has stopped");
            return;
        }

        foreach (var node in Others().Where(node => step.Join.Contains(ReplicaNodes.IdOf(node))))
            Peer(node.Address).Tell(new Join(step.Cluster!));
        if (step.Announce)
        {
            _log.Info("The registers are bootstrapped: {Configuration}, cluster {Cluster}", step.Install, step.Bind);
            foreach (var node in Others())
                Peer(node.Address).Tell(new Told(Standing));
        }

        if (step.Waits is { } reason)
            Say(reason);
    }

    private IEnumerable<NodeDescription> Others() => ReplicaNodes.ByDisk(_directory.Nodes).Values.Where(node => ReplicaNodes.IdOf(node) != _self.Id);

    private static ActorSelection Peer(string address) => Context.ActorSelection($"{address}/user/{Name}");

    private void Say(string reason)
    {
        _engine.WaitFor($"the registers are not bootstrapped: {reason}");
        if (string.Equals(reason, _said, StringComparison.Ordinal))
            return;
        _said = reason;
        _log.Info("The registers are not bootstrapped: {Reason}", reason);
    }

    private sealed record Tick : INoSerializationVerificationNeeded
    {
        private Tick()
        {
        }

        public static Tick Instance { get; } = new();
    }
}
