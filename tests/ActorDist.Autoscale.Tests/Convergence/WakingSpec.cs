using System.Collections.Concurrent;
using System.Diagnostics;
using ActorDist.Autoscale.Cloud;
using ActorDist.Autoscale.Convergence.Converging;
using ActorDist.Autoscale.Convergence.Planning;
using ActorDist.Autoscale.Convergence.Running;
using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Monitoring;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Tests.Registers;
using ActorDist.Core.Consensus;
using ActorDist.Lab.Cloud;
using Akka.Actor;
using Akka.Actor.Dsl;
using Xunit;

namespace ActorDist.Autoscale.Tests.Convergence;

/// <summary>Which groups are woken, and when, with real registers on three nodes. The test records the wakes and delivers none.</summary>
[FullTier]
public sealed class WakingSpec : IAsyncLifetime, IConsensus
{
    /// <summary>More than a page of a listing.</summary>
    private const int Fleet = 520;

    private static readonly TimeSpan Soon = TimeSpan.FromMilliseconds(20);

    private readonly ConcurrentQueue<(string Group, long At)> _wakes = new();
    private readonly string _folder = Directory.CreateTempSubdirectory("actordist-waking-").FullName;
    private CloudHost _host = null!;
    private HttpCloud _cloud = null!;
    private RegisterNodes _nodes = null!;
    private RegisterNode _leader = null!;
    private ConvergenceParts _parts = null!;
    private IActorRef _region = null!;
    private int _asked;

    private ActorSystem System => _leader.Part<ActorSystem>();

    public async ValueTask InitializeAsync()
    {
        var options = new CloudOptions(0, Path.Combine(_folder, "cloud.db"), TimeSpan.Zero, CloudOptions.UsualQuota);
        _host = await CloudHost.StartAsync(options, TimeProvider.System, TestContext.Current.CancellationToken);
        _cloud = new HttpCloud(new CloudSettings(_host.Address, TimeSpan.FromMinutes(1), 8), new CloudTraffic());
        _nodes = await RegisterNodes.StartAsync(3, TestContext.Current.CancellationToken, null, new ScalingGroupStateMachine());
        await Eventually.HoldsAsync(() => _nodes.Running.All(node => Membership(node).State.Members.Count(member => member.Status is Akka.Cluster.MemberStatus.Up) == 3));
        _leader = _nodes.Running.Single(node => node.Address.Equals(Membership(node).State.Leader));
        var settings = new ConvergenceSettings(10, new ConvergerLimits(new PlanLimits(1, 1, Soon), 1, Soon, Soon, Soon, 1), Soon, TimeSpan.FromHours(1), Soon);
        _parts = new ConvergenceParts(GroupRecords.On(this, TimeProvider.System), _cloud, settings, TimeProvider.System);
        _region = System.ActorOf(region => region.Receive<ConvergenceProtocol.Wake>((wake, _) => _wakes.Enqueue((wake.Group, Stopwatch.GetTimestamp()))));
    }

    public async ValueTask DisposeAsync()
    {
        await _nodes.DisposeAsync();
        _cloud.Dispose();
        await _host.DisposeAsync();
        Directory.Delete(_folder, recursive: true);
    }

    [Fact]
    public async Task A_new_leader_finds_dirty_and_scheduled_groups_and_then_reads_only_the_dirty_ones()
    {
        await Task.WhenAll(Enumerable.Range(0, Fleet).Select(_ => CreateAsync("a")));
        var scheduled = await CreateAsync("b", policies: new PolicyDraft("night", 0, PolicyType.Schedule, new Adjustment.Change(1), new PolicySchedule(null, "0 3 * * *")));
        var dirty = await CreateAsync("b", servers: 1);

        System.ActorOf(ConvergenceSweep.Props(_parts, _region));
        await Eventually.HoldsAsync(() => Woken(dirty) >= 3);
        var (asked, woken) = (Volatile.Read(ref _asked), Woken(dirty));
        await Eventually.HoldsAsync(() => Woken(dirty) >= woken + 5);

        Assert.InRange(Volatile.Read(ref _asked) - asked, 1, Fleet / 2);
        Assert.Equal(1, Woken(scheduled));
        Assert.DoesNotContain(_wakes, wake => wake.Group.StartsWith("a/", StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_deciding_node_keeps_waking_a_group_until_it_has_converged()
    {
        var group = await CreateAsync("a");
        var marker = await SweepAsync();

        await new ScalingGroups(_leader.Consensus, new ConvergenceClient(_region, _parts.FollowUps, TimeProvider.System), TimeProvider.System)
            .DecideAsync(group, key: null, stamp => new GroupCommand.Converge(stamp));
        await Eventually.HoldsAsync(() => Woken(group) >= 3);

        var claimed = await _parts.Records.ClaimAsync(group);
        await _parts.Records.SettleAsync(group, new ConvergerOutput.Settle(claimed.Epoch, claimed.Goal!.Version, [], [], IsConverged: true));
        await SweepsAsync(marker);
        var woken = Woken(group);
        await SweepsAsync(marker);
        Assert.Equal(woken, Woken(group));
    }

    [Fact]
    public async Task A_dirty_group_is_woken_when_its_owner_has_ended_and_when_a_member_is_gone()
    {
        var marker = await SweepAsync();
        var (handedOver, orphan) = (await CreateAsync("a", servers: 1), await CreateAsync("a", servers: 1));

        System.ActorOf(ConvergerActor.Props(handedOver, _parts)).Tell(ConvergenceProtocol.Drain.Instance);
        await Eventually.HoldsAsync(() => Woken(handedOver) > 0);
        await SweepsAsync(marker);
        Assert.Equal(0, Woken(orphan));

        await _nodes.StopAsync(_nodes.Running.First(node => node != _leader).Name);
        await Eventually.HoldsAsync(() => Woken(orphan) > 0);
    }

    [Fact]
    public async Task A_dirty_group_that_no_member_follows_up_is_woken_when_a_node_joins()
    {
        var marker = await SweepAsync();
        var orphan = await CreateAsync("a", servers: 1);
        await SweepsAsync(marker);
        Assert.Equal(0, Woken(orphan));

        // A real newcomer gets a random port, and could become the leader.
        var member = Membership(_nodes.Running.First(node => node != _leader)).SelfMember;
        System.EventStream.Publish(new Akka.Cluster.ClusterEvent.MemberUp(member));

        await Eventually.HoldsAsync(() => Woken(orphan) > 0);
    }

    [Fact]
    public async Task Reconciliation_wakes_each_dirty_group_in_turn_at_a_limited_rate_and_repeats_after_its_interval()
    {
        const int Rate = 1000;
        var interval = TimeSpan.FromSeconds(2);
        string[] groups = [.. (await Task.WhenAll(Enumerable.Range(0, Fleet).Select(_ => CreateAsync("a", servers: 1)))).Order(StringComparer.Ordinal)];

        var began = Stopwatch.GetTimestamp();
        System.ActorOf(ReconciliationWalk.Props(
            _parts with { Settings = _parts.Settings with { HealRate = Rate, HealInterval = interval } }, _region));
        await Eventually.HoldsAsync(() => _wakes.Count >= 2 * Fleet);

        var wakes = _wakes.ToArray();
        Assert.Equal([.. groups, .. groups], wakes.Take(2 * Fleet).Select(wake => wake.Group), StringComparer.Ordinal);
        Assert.InRange(Stopwatch.GetElapsedTime(began, wakes[Fleet - 1].At), TimeSpan.FromSeconds(0.8 * Fleet / Rate), TimeSpan.MaxValue);
        Assert.InRange(Stopwatch.GetElapsedTime(began, wakes[Fleet].At), 0.9 * interval, TimeSpan.MaxValue);
    }

    [Fact]
    public async Task Reconciliation_wakes_a_clean_group_only_if_the_cloud_differs()
    {
        var cancel = TestContext.Current.CancellationToken;
        var (idle, damaged) = (await CreateAsync("a", servers: 1), await CreateAsync("b", servers: 1));
        foreach (var group in (string[])[idle, damaged])
        {
            await _cloud.CreateAsync(group, 1, new ServerOrder("1", "web", 1, "{}"), cancel);
            var servers = (await _cloud.ListAsync(group, cancel)).Servers;
            await _parts.Records.SettleAsync(group, new ConvergerOutput.Settle(1, 1, servers, [], IsConverged: true));
        }

        await _cloud.DeleteAsync(damaged, 1, (await _cloud.ListAsync(damaged, cancel)).Servers[0].Id, cancel);
        System.ActorOf(ReconciliationWalk.Props(_parts, _region));

        await Eventually.HoldsAsync(() => Woken(damaged) > 0);
        Assert.Equal(0, Woken(idle));
    }

    [Fact]
    public async Task Reconciliation_tells_the_doctor_of_a_paused_group_without_a_mark()
    {
        var cancel = TestContext.Current.CancellationToken;
        var group = await CreateAsync("a", servers: 1);
        await _cloud.CreateAsync(group, 1, new ServerOrder("1", "web", 1, "{}"), cancel);
        var servers = (await _cloud.ListAsync(group, cancel)).Servers;
        await _parts.Records.SettleAsync(group, new ConvergerOutput.Settle(1, 1, servers, [], IsConverged: true));
        var pause = GroupCommandEncoding.Encode(new GroupCommand.Pause(CommandStamp.Of(2, Guid.NewGuid())));
        await _leader.Consensus.ExecuteAsync(new RegisterKey(ScalingGroupStateMachine.KindName, group), pause, default);
        using var cloud = new HttpCloud(new CloudSettings(_host.Address, TimeSpan.FromMinutes(1), 8), new CloudTraffic())
        {
            ClusterId = () => "ours",
        };
        var unmarked = new UnmarkedGroups(TimeSpan.FromMinutes(1), TimeProvider.System);
        var monitored = new MonitoredCloud(cloud, new CloudCalls(TimeProvider.System), unmarked);

        System.ActorOf(ReconciliationWalk.Props(_parts with { Cloud = monitored }, _region));

        await Eventually.HoldsAsync(() => unmarked.Findings().Count > 0);
        Assert.Contains(group, unmarked.Findings()[0].Message, StringComparison.Ordinal);
        Assert.Equal(0, Woken(group));
    }

    [Fact]
    public async Task A_burst_of_decisions_causes_few_wakes_and_one_follows_the_last_decision()
    {
        var client = new ConvergenceClient(_region, _parts.FollowUps, TimeProvider.System);
        for (var decision = 0; decision < 10_000; decision++)
            client.Wake("a/busy");
        await Eventually.HoldsAsync(() => Woken("a/busy") >= 2);
        var last = Stopwatch.GetTimestamp();
        client.Wake("a/busy");

        await Eventually.HoldsAsync(() => _wakes.Any(wake => wake.At > last));
        Assert.InRange(Woken("a/busy"), 3, 100);
    }

    Task<ConsensusAnswer> IConsensus.ExecuteAsync(RegisterKey key, ReadOnlyMemory<byte> body, OperationOptions options)
    {
        Interlocked.Increment(ref _asked);
        return _leader.Consensus.ExecuteAsync(key, body, options);
    }

    Task<IReadOnlyList<RegisterKey>> IConsensus.ListAsync(string kind, string after, int limit) => _leader.Consensus.ListAsync(kind, after, limit);

    private static Akka.Cluster.Cluster Membership(RegisterNode node) => Akka.Cluster.Cluster.Get(node.Part<ActorSystem>());

    private int Woken(string group) => _wakes.Count(wake => string.Equals(wake.Group, group, StringComparison.Ordinal));

    /// <summary>Starts the sweep and waits for the end of its first search.</summary>
    /// <returns>A group that stays dirty, whose wakes count the sweeps.</returns>
    private async Task<string> SweepAsync()
    {
        var marker = await CreateAsync("z", servers: 1);
        System.ActorOf(ConvergenceSweep.Props(_parts, _region));
        await SweepsAsync(marker);
        return marker;
    }

    private Task SweepsAsync(string marker)
    {
        var before = Woken(marker);
        return Eventually.HoldsAsync(() => Woken(marker) >= before + 3);
    }

    private async Task<string> CreateAsync(string tenant, int servers = 0, params PolicyDraft[] policies)
    {
        var id = Guid.NewGuid();
        var create = new GroupCommand.Create(
            CommandStamp.Of(1, id), new byte[WebhookCapability.Bytes], new GroupConfiguration("web", 0, servers, 1, DeletionOrder.OldestFirst, []), "{}"u8.ToArray(), policies);
        var answer = await _leader.Consensus.ExecuteAsync(ScalingGroupStateMachine.KeyOf(tenant, id), GroupCommandEncoding.Encode(create), default);
        Assert.Equal(GroupOutcome.Done, GroupReply.Decode(answer.Outcome.Reply.Span).Outcome);
        return $"{tenant}/{id}";
    }
}
