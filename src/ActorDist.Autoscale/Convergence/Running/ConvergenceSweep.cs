using ActorDist.Cluster.Registers;
using Akka.Actor;
using Akka.Cluster;
using Akka.Event;
using static ActorDist.Autoscale.Convergence.Running.ConvergenceProtocol;

namespace ActorDist.Autoscale.Convergence.Running;

/// <summary>
/// Wakes the owners of groups that are dirty or have schedules. This is needed because wake messages can be lost, and an owner stops when
/// its shard moves.
/// </summary>
/// <remarks>
/// Each node checks only its own <see cref="FollowUps"/>, so idle groups cost nothing. The leader scans all groups only after a member
/// joins or is removed, or the leader changes. Two concurrent leaders merely send duplicate wakes.
/// </remarks>
internal sealed class ConvergenceSweep : ReceiveActor, IWithTimers
{
    private const int Page = 500;
    private const int ReadsAtOnce = 64;
    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(100);
    private readonly HashSet<string> _scheduled = new(StringComparer.Ordinal);
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(Context.System);
    private readonly ConvergenceParts _parts;
    private readonly IActorRef _region;

    /// <summary>The cursor of the full scan, or null once the scan is complete.</summary>
    private string? _searched = "";

    /// <summary>
    /// The delay before the next sweep. After a member is removed, it starts short and doubles, because wakes are lost until the shard
    /// regions learn of the removal.
    /// </summary>
    private TimeSpan _pause;

    public ConvergenceSweep(ConvergenceParts parts, IActorRef region)
    {
        _parts = parts;
        _region = region;
        _pause = parts.Settings.SweepInterval;
        ReceiveAsync<Due>(due => due is Due.Sweep ? SweepAsync() : SearchAsync());
        ReceiveAsync<ClusterEvent.MemberRemoved>(_ =>
        {
            (_searched, _pause) = ("", FirstPause);
            return SweepAsync();
        });
        // The node's previous process may have committed requests while it was outside this cluster. Its follow-ups ended with it.
        Receive<ClusterEvent.MemberUp>(_ => _searched = "");
        Receive<ClusterEvent.CurrentClusterState>(_ => { });
    }

    private enum Due
    {
        Sweep,
        NextPage,
    }

    /// <inheritdoc />
    public ITimerScheduler Timers { get; set; } = null!;

    public static Props Props(ConvergenceParts parts, IActorRef region) => Akka.Actor.Props.Create(() => new ConvergenceSweep(parts, region));

    /// <inheritdoc />
    protected override void PreStart()
    {
        _cluster.Subscribe(Self, typeof(ClusterEvent.MemberRemoved), typeof(ClusterEvent.MemberUp));
        Timers.StartSingleTimer(Due.Sweep, Due.Sweep, _pause);
    }

    /// <inheritdoc />
    protected override void PostStop() => _cluster.Unsubscribe(Self);

    private async Task SweepAsync()
    {
        // Wakes are rarely lost unless a member was just removed, so an ordinary sweep checks only one page.
        await LookAsync(_parts.FollowUps.Take(_pause < _parts.Settings.SweepInterval ? int.MaxValue : Page));
        await SearchAsync();
        if (_pause >= _parts.Settings.SweepInterval)
        {
            _pause = _parts.Settings.SweepInterval;
            foreach (var group in _scheduled)
                _region.Tell(new Wake(group));
            _scheduled.Clear();
        }

        Timers.StartSingleTimer(Due.Sweep, Due.Sweep, _pause);
        _pause *= 2;
    }

    /// <summary>Scans one page of groups, so that sweeps can run between pages.</summary>
    private async Task SearchAsync()
    {
        if (!_cluster.SelfAddress.Equals(_cluster.State.Leader))
        {
            _searched = "";
            return;
        }

        if (_searched is null)
            return;
        try
        {
            var groups = await _parts.Records.ListAsync(_searched, Page);
            await LookAsync(groups);
            _searched = groups.Count == Page ? groups[^1] : null;
            Timers.StartSingleTimer(Due.NextPage, Due.NextPage, TimeSpan.Zero);
        }
        catch (QuorumUnavailableException e)
        {
            _log.Warning("Cannot scan for groups with pending work, will retry: {Reason}", e.Message);
        }
    }

    /// <summary>
    /// Wakes dirty groups and queues them to be checked again. A clean group with schedules gets only one wake, so that wake is deferred
    /// until the shard regions have had time to recover.
    /// </summary>
    private async Task LookAsync(IEnumerable<string> groups)
    {
        foreach (var some in groups.Chunk(ReadsAtOnce))
        {
            foreach (var (group, needs) in some.Zip(await Task.WhenAll(some.Select(_parts.Records.NeedsAsync))))
            {
                if (needs is GroupNeeds.Attention)
                    _scheduled.Add(group);
                if (needs is not GroupNeeds.Convergence)
                    continue;
                _parts.FollowUps.Add(group);
                _region.Tell(new Wake(group));
            }
        }
    }
}
