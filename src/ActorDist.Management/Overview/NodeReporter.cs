using ActorDist.Management.AkkaBindings;
using ActorDist.Management.Membership;
using ActorDist.Management.Problems;
using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.Sharding;
using Akka.Event;
using AkkaCluster = Akka.Cluster.Cluster;

namespace ActorDist.Management.Overview;

/// <summary>Replies with this node's <see cref="NodeReport"/>. Shards are counted only on demand, at most every 500 ms.</summary>
internal sealed class NodeReporter : ReceiveActor
{
    /// <summary>The actor's name under /user, the same on every node.</summary>
    public const string Name = "node-reporter";

    private static readonly TimeSpan CountInterval = TimeSpan.FromMilliseconds(500);

    private readonly AkkaCluster _cluster = AkkaCluster.Get(Context.System);
    private readonly PhiReadings _phi = new(Context.System);
    private readonly Dictionary<string, IReadOnlyList<ShardReport>> _shards = new(StringComparer.Ordinal);
    private readonly LocalSingletons _singletons = new((ExtendedActorSystem)Context.System);
    private readonly Func<Member, string> _nameOf;
    private readonly TimeProvider _time = TimeProvider.System;
    private readonly long _startedAt;
    private long _countedAt = long.MinValue;

    public NodeReporter(Func<Member, string> nameOf, Func<NodeReport, NodeReport> extend)
    {
        if (PhiAccess.BindingError is { } error)
            Context.GetLogger().Warning("Phi cannot be shown with this version of Akka.Remote. Failure detection still works. {0}", error);
        _nameOf = nameOf;
        _startedAt = _time.GetTimestamp();
        Receive<OverviewProtocol.Ask>(_ =>
        {
            Count();
            Sender.Tell(extend(Report()));
        });
        Receive<ShardCount.Counted>(counted => _shards[counted.Type] = counted.Shards);
    }

    public static Props Props(Func<Member, string> nameOf, Func<NodeReport, NodeReport> extend) =>
        Akka.Actor.Props.Create(() => new NodeReporter(nameOf, extend)).WithDeploy(Deploy.Local);

    private void Count()
    {
        if (_countedAt != long.MinValue && _time.GetElapsedTime(_countedAt) < CountInterval)
            return;
        _countedAt = _time.GetTimestamp();
        var sharding = ClusterSharding.Get(Context.System);
        foreach (var type in sharding.ShardTypeNames)
            Context.ActorOf(ShardCount.Props(type, sharding.ShardRegion(type)));
    }

    private NodeReport Report()
    {
        var state = _cluster.State;
        var regions = ClusterSharding.Get(Context.System).ShardTypeNames;
        var phi = _phi.Read().ToDictionary(reading => reading.Address, StringComparer.Ordinal);
        return NodeReport.Empty(_nameOf(_cluster.SelfMember), _cluster.SelfMember) with
        {
            UptimeSeconds = Math.Round(_time.GetElapsedTime(_startedAt).TotalSeconds, 1),
            Leader = state.Members.FirstOrDefault(member => member.Address.Equals(state.Leader)) is { } leader ? _nameOf(leader) : "",
            MemoryBytes = Environment.WorkingSet,
            Peers =
            [
                .. state.Members.Where(member => !member.UniqueAddress.Equals(_cluster.SelfUniqueAddress)).Select(member =>
                {
                    var reading = phi.GetValueOrDefault(member.Address.ToString());
                    return new PeerReport(
                        _nameOf(member),
                        member.Address.ToString(),
                        member.Status.ToString(),
                        reading is not { IsUnreachable: true },
                        reading is not { IsAvailable: false },
                        reading?.Phi,
                        reading?.SinceLastHeartbeatMs);
                }),
            ],
            Regions = [.. regions],
            Shards = [.. regions.SelectMany(type => _shards.GetValueOrDefault(type, []))],
            Singletons = _singletons.Read(),
            Problems = ProblemWatch.Of(Context.System).Problems,
            Lost = ProblemWatch.Of(Context.System).Lost,
        };
    }
}
