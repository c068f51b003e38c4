using ActorDist.Management.AkkaBindings;
using Akka.Actor;
using Akka.Cluster;

namespace ActorDist.Management.Overview;

/// <summary>
/// Gets one member's reports and sends them to its parent. Until the member is known to have a <see cref="NodeReporter"/>, it gets
/// only Akka's own messages: it could not deserialize ours, and would log an error for each.
/// </summary>
internal sealed class MemberPoller : ReceiveActor
{
    private const string ReporterQuery = "reporter";
    private const string AliveQuery = "alive";
    private const string CoordinatorQuery = "coordinator";
    private const string RegionQuery = "region";
    private const string SingletonQuery = "singleton";

    // A wildcard query does not signal its end, so an entry expires after this many answered polls that do not confirm it.
    private const int SingletonRounds = 2;
    private const int ShardRounds = 10;

    private readonly LocalRegions _regions = LocalRegions.Of(Context.System);
    private readonly Dictionary<string, (IReadOnlyList<ShardReport> Shards, long Round)> _shards = new(StringComparer.Ordinal);
    private readonly Dictionary<string, long> _singletons = new(StringComparer.Ordinal);
    private IActorRef? _reporter;
    private Poll _poll = null!;
    private long _round;

    public MemberPoller()
    {
        Receive<Poll>(poll =>
        {
            _poll = poll;
            if (_reporter is null)
                Identify($"/user/{NodeReporter.Name}", ReporterQuery);
            else
                _reporter.Tell(OverviewProtocol.Ask.Instance);
        });
        Receive<NodeReport>(report => Context.Parent.Tell(new Polled(report)));
        Receive<ActorIdentity>(Identified);
        Receive<ShardCount.Counted>(counted => _shards[counted.Type] = (counted.Shards, _round));
    }

    public static Props Props() => Akka.Actor.Props.Create(() => new MemberPoller()).WithDeploy(Deploy.Local);

    private void Identified(ActorIdentity identity)
    {
        switch (identity.MessageId, identity.Subject)
        {
            case (ReporterQuery, { } reporter):
                _reporter = reporter;
                reporter.Tell(OverviewProtocol.Ask.Instance);
                break;
            case (ReporterQuery, null):
                // The local system also replies with null if it cannot deliver the query. Identify the /user guardian to check that the
                // member is alive.
                Identify("/user", AliveQuery);
                break;
            case (AliveQuery, not null) when _reporter is null:
                ReportIndirectly();
                break;
            case (CoordinatorQuery, { Path: var manager }):
                Identify(manager.ToStringWithoutAddress()[..^LocalRegions.CoordinatorSuffix.Length], RegionQuery);
                Identify($"{manager.ToStringWithoutAddress()}/singleton", SingletonQuery);
                break;
            case (RegionQuery, { } region):
                Context.ActorOf(ShardCount.Props(Uri.UnescapeDataString(region.Path.Name), region));
                break;
            case (SingletonQuery, { } child) when LocalSingletons.IsInstance(child):
                _singletons[child.Path.Parent.ToStringWithoutAddress()] = _round;
                break;
        }
    }

    /// <summary>Reports the replies to the previous rounds of queries and starts the next round.</summary>
    private void ReportIndirectly()
    {
        if (_round > 0)
        {
            var regions = _shards.Where(region => _round - region.Value.Round < ShardRounds).ToArray();
            Context.Parent.Tell(new Polled(NodeReport.Empty(_poll.Name, _poll.Member) with
            {
                IsIndirect = true,
                Regions = [.. regions.Select(region => region.Key)],
                Shards = [.. regions.SelectMany(region => region.Value.Shards)],
                Singletons = [.. _singletons.Select(seen => new SingletonReport(seen.Key, _round - seen.Value < SingletonRounds))],
            }));
        }

        _round++;
        Identify($"{_regions.GuardianPath}/*{LocalRegions.CoordinatorSuffix}", CoordinatorQuery);
        foreach (var manager in _poll.SingletonPaths.Where(path => path.StartsWith("/user/", StringComparison.Ordinal)))
            Identify($"{manager}/*", SingletonQuery);
    }

    private void Identify(string path, string query) => Context.ActorSelection($"{_poll.Member.Address}{path}").Tell(new Identify(query));

    /// <summary>Requests a report. The paths are those of the singleton managers that any member has reported.</summary>
    internal sealed record Poll(Member Member, string Name, IReadOnlyList<string> SingletonPaths) : INoSerializationVerificationNeeded;

    internal sealed record Polled(NodeReport Report) : INoSerializationVerificationNeeded;
}
