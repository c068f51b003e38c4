using ActorDist.Management.AkkaBindings;
using ActorDist.Management.Membership;
using Akka.Actor;
using Akka.Cluster;
using static Akka.Cluster.ClusterEvent;
using AkkaCluster = Akka.Cluster.Cluster;

namespace ActorDist.Management.Overview.Gossip;

/// <summary>
/// Keeps this node's recent views of the membership. Gossip spreads faster than a page can poll, so each change is recorded as Akka
/// publishes it. The actor is idle while the membership is stable.
/// </summary>
internal sealed class GossipLog : ReceiveActor
{
    /// <summary>The actor's name under /user, the same on every node.</summary>
    public const string Name = "gossip-log";

    private const int KeptViews = 100;
    private const double MaxPhi = 999;

    /// <summary>Half of Akka's default frame size.</summary>
    private const int MaxReportBytes = 64_000;
    private const int BytesPerMember = 24;

    private readonly AkkaCluster _cluster = AkkaCluster.Get(Context.System);
    private readonly PhiReadings _phi = new(Context.System);
    private readonly List<GossipView> _views = [];
    private readonly Func<Member, string> _nameOf;
    private readonly SilenceLog _silences;
    private bool _isAwaitingState;
    private bool _hasJoined;

    public GossipLog(Func<Member, string> nameOf)
    {
        _nameOf = nameOf;
        _silences = new SilenceLog(_phi.Threshold);
        Receive<CurrentClusterState>(Record);
        Receive<ClusterShuttingDown>(_ => Context.Stop(Self));
        Receive<IClusterDomainEvent>(_ => RequestState());
        Receive<GossipQuery>(query => Sender.Tell(Report(query.After)));
    }

    private static long Now => DateTimeOffset.UtcNow.ToUnixTimeMilliseconds();

    private double LateMs => 2 * _cluster.Settings.HeartbeatInterval.TotalMilliseconds;

    public static Props Props(Func<Member, string> nameOf) => Akka.Actor.Props.Create(() => new GossipLog(nameOf)).WithDeploy(Deploy.Local);

    protected override void PreStart()
    {
        Record(_cluster.State);
        _cluster.Subscribe(Self, typeof(IClusterDomainEvent));
    }

    protected override void PostStop() => _cluster.Unsubscribe(Self);

    /// <summary>One gossip message causes several events. Cluster.State may reflect only some of them, but this reply is whole.</summary>
    private void RequestState()
    {
        if (!_isAwaitingState)
            _cluster.SendCurrentClusterState(Self);
        _isAwaitingState = true;
    }

    private void Record(CurrentClusterState state)
    {
        _isAwaitingState = false;

        // Phi that passes the threshold changes the state, so each such silence is seen here.
        RecordSilences(state.Members);
        _hasJoined |= !state.Members.IsEmpty;
        var members = state.Members
            .Select(member => new GossipMember(
                _nameOf(member), member.Status.ToString(), !state.Unreachable.Contains(member), state.SeenBy.Contains(member.Address)))
            .OrderBy(member => member.Node, StringComparer.Ordinal)
            .ToArray();
        var leader = state.Members.Where(member => member.Address.Equals(state.Leader)).Select(_nameOf).FirstOrDefault("");
        var last = _views.LastOrDefault();
        if (last is not null && last.Members.SequenceEqual(members) && string.Equals(last.Leader, leader, StringComparison.Ordinal))
            return;

        // Readers resume after a time, so it must increase.
        var at = Math.Max(Now, (last?.At ?? 0) + 1);
        _views.Add(Convergence.ViewOf(at, leader, members, HasMinimumMembers(state)));
        if (_views.Count > KeptViews)
            _views.RemoveAt(0);
    }

    private void RecordSilences(IEnumerable<Member> members)
    {
        foreach (var member in members)
        {
            if (PhiAccess.Freeze(_cluster.FailureDetector, member.Address, LateMs) is { } detector)
                _silences.Observe(_nameOf(member), detector.LastHeartbeat, detector.SilentMs, Now, detector.PhiAfter);
        }
    }

    private bool HasMinimumMembers(CurrentClusterState state) =>
        state.Members.Count >= _cluster.Settings.MinNrOfMembers
        && _cluster.Settings.MinNrOfMembersOfRole.All(role => state.Members.Count(member => member.HasRole(role.Key)) >= role.Value);

    private GossipReport Report(long after)
    {
        var views = new List<GossipView>();
        var bytes = 0;
        foreach (var view in Enumerable.Reverse(_views))
        {
            bytes += view.Explanation.Length + view.Leader.Length + view.Members.Sum(member => member.Node.Length + BytesPerMember);
            if (views.Count > 0 && (view.At <= after || bytes > MaxReportBytes))
                break;
            views.Insert(0, view);
        }

        // Explain this only now, because Cluster Bootstrap may add its settings after the view was recorded.
        if (views[^1].Members.Count == 0)
        {
            var reason = _hasJoined ? "Not in a cluster: this node was removed." : JoinAdvice.Of(Context.System).ToString();
            views[^1] = views[^1] with { Explanation = reason };
        }

        RecordSilences(_cluster.State.Members);
        return new GossipReport(_nameOf(_cluster.SelfMember), Now, views, _phi.Threshold, [.. Heartbeats()]) { Silences = _silences.All };
    }

    private IEnumerable<HeartbeatReading> Heartbeats()
    {
        var readings = _phi.Read().ToLookup(reading => reading.Address, StringComparer.Ordinal);
        foreach (var member in _cluster.State.Members)
        {
            if (readings[member.Address.ToString()].FirstOrDefault() is { Phi: { } phi, SinceLastHeartbeatMs: { } silentMs })
                yield return new HeartbeatReading(_nameOf(member), Math.Min(phi, MaxPhi), silentMs, IsLate: silentMs > LateMs);
        }
    }
}
