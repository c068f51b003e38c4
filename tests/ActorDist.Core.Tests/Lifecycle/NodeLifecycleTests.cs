using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Bootstrap;
using ActorDist.Core.Lifecycle;
using ActorDist.Core.Membership;
using Xunit;
using static ActorDist.Core.Lifecycle.LifecycleInput;
using static ActorDist.Core.Lifecycle.LifecycleOutput;

namespace ActorDist.Core.Tests.Lifecycle;

/// <summary>The rules for Akka's rare failures, which <see cref="LifecycleWorld"/> does not model. The node under test is n1.</summary>
public sealed class NodeLifecycleTests
{
    private static readonly Member[] Disks = [.. Enumerable.Range(1, 3).Select(i => new Member(new ReplicaId(0, (ulong)i), $"n{i}"))];
    private static readonly MemberKey Self = new("n1", 11);
    private static readonly MemberKey Second = new("n2", 22);
    private static readonly MemberKey Third = new("n3", 33);
    private static readonly NodeAddress N2 = new("n2");
    private static readonly LifecycleOptions Options = new([new("n1"), N2]) { Self = Self, HasData = true, RequiresAllLinks = true };

    private NodeLifecycle _lifecycle = new(Options, now: 0);
    private NodeView _view = new(Now: 0, StandingOf(0), AkkaStatus.Removed, []);

    [Fact]
    public void A_quarantine_in_either_direction_restarts_a_node_only_until_it_knows_a_member()
    {
        foreach (var quarantine in (LifecycleInput[])[new Quarantined(N2, IsOwn: false), new Quarantined(N2, IsOwn: true)])
        {
            _lifecycle = new(Options, now: 0);
            _view = _view with { Members = [] };
            Assert.IsType<Restart>(Assert.Single(Handle(quarantine)));

            _lifecycle = new(Options, now: 0);
            _view = _view with { Members = [new(Second, AkkaStatus.Up)] };
            Assert.Empty(Handle(quarantine));
        }
    }

    [Fact]
    public void An_embedded_node_is_not_restarted_for_a_failed_join()
    {
        _lifecycle = new(Options with { IsEmbedded = true }, now: 0);

        Assert.Empty(Handle(new Quarantined(N2, IsOwn: false)));
    }

    [Fact]
    public void A_node_restarts_if_its_previous_process_is_a_member_that_is_not_down()
    {
        var previous = Self with { Uid = 10 };
        Assert.IsType<SavePeers>(Assert.Single(Handle(new MemberChanged(new(Self, AkkaStatus.Up)))));
        Assert.IsType<SavePeers>(Assert.Single(Handle(new MemberChanged(new(previous, AkkaStatus.Down)))));

        Assert.Single(Handle(new MemberChanged(new(previous, AkkaStatus.Up))).OfType<Restart>());
    }

    [Fact]
    public void A_new_node_repeats_its_join_to_the_members_that_have_not_seen_its_gossip()
    {
        _lifecycle = new(Options with { HasData = false }, now: 0);
        Become(AkkaStatus.Joining, Second);
        _view = _view with { Members = [.. _view.Members, new(Third, AkkaStatus.Up, HasSeen: true)] };

        Assert.Equal([new Identify(N2)], Run(2_500).OfType<Identify>());
        Assert.Equal([new RepeatJoin(N2)], Handle(ReportOfMember(Second, disk: 1)).OfType<RepeatJoin>());
    }

    [Fact]
    public void An_embedded_node_leaves_its_first_join_to_Akka()
    {
        _lifecycle = new(Options with { IsEmbedded = true }, now: 0);
        Become(AkkaStatus.Joining, Second);

        Assert.Empty(Run(10_000).OfType<Identify>());
    }

    [Fact]
    public void An_overdue_join_is_repeated_once_per_answer_and_only_to_staying_members()
    {
        Handle(ReportOfMember(Second, disk: 1));
        Assert.Single(Run(100).OfType<Join>());
        Become(AkkaStatus.Joining, Second);
        _view = _view with { Members = [.. _view.Members, new(Third, AkkaStatus.Down)] };
        Assert.Empty(Run(1_800).OfType<Identify>());
        Assert.Empty(Repeats(Second, disk: 1));

        Assert.Equal([new Identify(N2)], Run(700).OfType<Identify>());
        Assert.Empty(Repeats(Second with { Uid = 23 }, disk: 1));
        Assert.Empty(Repeats(Third, disk: 2));
        Assert.Equal([new RepeatJoin(N2)], Repeats(Second, disk: 1));
        Assert.Empty(Handle(ReportOfMember(Second, disk: 1, wantsAnswer: true)).OfType<RepeatJoin>());

        Assert.Single(Run(2_000).OfType<Identify>());
        Assert.Single(Repeats(Second, disk: 1));

        List<RepeatJoin> Repeats(MemberKey from, int disk) => [.. Handle(ReportOfMember(from, disk)).OfType<RepeatJoin>()];
    }

    [Fact]
    public void A_member_yields_if_the_nodes_that_have_not_quarantined_it_are_no_majority()
    {
        Become(AkkaStatus.Up, Second, Third);
        Handle(new Quarantined(N2, IsOwn: false));
        Assert.Empty(Run(2_000).OfType<DownSelf>());

        Become(AkkaStatus.Up, Second);

        Assert.Single(Run(500).OfType<DownSelf>());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_member_of_the_wrong_cluster_downs_itself_instead_of_leaving(bool isUp)
    {
        Become(isUp ? AkkaStatus.Up : AkkaStatus.Joining);
        Handle(ReportOfMember(Second, disk: 1));

        Assert.Equal([new DownSelf(AtOnce: true)], Run(Rejoining.Fresh).Where(output => output is DownSelf or Restart));
    }

    [Fact]
    public void An_embedded_node_yields_to_a_quarantine_only_once_that_peer_is_no_member()
    {
        _lifecycle = new(Options with { IsEmbedded = true }, now: 0);
        Become(AkkaStatus.Up, Second);
        Handle(new Quarantined(N2, IsOwn: false));
        Assert.Empty(Run(2_000).OfType<Restart>());

        Become(AkkaStatus.Up);

        Assert.Single(Run(500).OfType<Restart>());
    }

    [Fact]
    public void A_dismissed_node_downs_itself_without_waiting_for_gossip()
    {
        Become(AkkaStatus.Up, Second);

        Assert.Equal([new DownSelf(AtOnce: false)], Handle(new Dismissed()));
    }

    [Fact]
    public void A_quarantine_ends_when_a_later_process_at_its_address_has_joined()
    {
        Become(AkkaStatus.Up, Second, Third);
        Handle(new Quarantined(N2, IsOwn: false));

        Become(AkkaStatus.Up, Second with { Uid = 23 });

        Assert.Empty(Run(2_000).OfType<DownSelf>());
    }

    [Fact]
    public void A_node_that_has_just_joined_a_serving_cluster_names_its_members_before_it_knows_the_replicas()
    {
        Handle(ReportOfMember(Second, disk: 1));
        Become(AkkaStatus.Joining, Second);
        Assert.Equal([new("n1"), N2], MustReach());

        Run(Rejoining.Fresh + 100);
        Assert.Empty(MustReach());

        IReadOnlyList<NodeAddress> MustReach() =>
            Assert.IsType<Send>(Assert.Single(Handle(new Identified(new("n3"), RunsActorDist: true)))).Report.MustReach;
    }

    [Fact]
    public void An_answer_from_before_a_possible_cut_does_not_let_a_node_join()
    {
        var second = ReportOfMember(Second, disk: 1);
        var namesThird = second with { Report = second.Report with { MustReach = [N2, new("n3")] } };
        Handle(ReportOfMember(Third, disk: 2));
        Assert.Empty(Run(1_500).OfType<Join>());

        Assert.Empty(Handle(namesThird).Concat(Run(200)).OfType<Join>());

        Assert.Single(Handle(ReportOfMember(Third, disk: 2)).Concat(Run(500)).OfType<Join>());
    }

    [Fact]
    public void A_node_without_a_majority_joins_through_a_seed_that_does_not_run_ActorDist()
    {
        _lifecycle = new(Options with { AllowsPlainMembers = true }, now: 0);
        Assert.Contains(new Identify(N2), Run(100));

        Handle(new Identified(N2, RunsActorDist: false));

        Assert.Equal([N2], Run(10_000).OfType<Join>().First().Through);
    }

    [Fact]
    public void An_empty_node_backs_off_between_its_attempts_to_reach_the_seeds()
    {
        _lifecycle = new(Options with { HasData = false, SeedRetry = 500 }, now: 0);
        _view = _view with { Standing = new Standing(Disks[0], Cluster: null, Configuration.None) };

        Assert.Equal(3, Run(4_000).OfType<Join>().Count());
        Assert.Equal(60_000 / SeedSearch.LongestPause, Run(60_000).OfType<Join>().Count());
    }

    [Fact]
    public void The_only_replica_keeps_its_peers_and_asks_them_often_until_it_is_a_member()
    {
        _view = _view with { Standing = new Standing(Disks[0], "cluster", Configuration.Stable(1, Disks[..1])) };

        var waiting = Run(2_000);
        Assert.Equal(4, waiting.OfType<Send>().Count());
        Assert.All(waiting.OfType<SavePeers>(), save => Assert.Null(save.Keep));

        Become(AkkaStatus.Up);
        Assert.Equal([Disks[0].Id], Assert.Single(Run(500).OfType<SavePeers>()).Keep);
    }

    [Fact]
    public void A_crashed_cluster_daemon_is_no_reason_to_return()
    {
        Become(AkkaStatus.Up, Second);

        Assert.Empty(Handle(new ShutdownBegan(IsDowning: true)));
    }

    [Fact]
    public void A_stopping_node_leaves_at_once_if_a_link_is_broken()
    {
        Become(AkkaStatus.Up, Second);
        Assert.Empty(Handle(new LinkBroken()));

        Handle(new ShutdownBegan(IsDowning: false));

        Assert.Equal([new Leave()], Handle(new LinkBroken()));
    }

    private static Standing StandingOf(int disk) => new(Disks[disk], "cluster", Configuration.Stable(1, Disks));

    private static Reported ReportOfMember(MemberKey from, int disk, bool wantsAnswer = false) => new(
        from,
        new Whereabouts(StandingOf(disk), IsMember: true, HasMajority: true, Follows: null)
        {
            WantsAnswer = wantsAnswer,
            MustReach = [N2],
        });

    private IReadOnlyList<LifecycleOutput> Handle(LifecycleInput input) => _lifecycle.Handle(input, _view);

    private void Become(AkkaStatus status, params MemberKey[] others)
    {
        _view = _view with
        {
            Status = status,
            Members = [new(Self, status), .. others.Select(other => new SeenMember(other, AkkaStatus.Up))],
            Announced = others.ToDictionary(other => Disks[other.Address[1] - '1'].Id, other => new NodeAddress(other.Address)),
        };
        Handle(new MemberChanged(new(Self, status)));
    }

    private List<LifecycleOutput> Run(long milliseconds)
    {
        List<LifecycleOutput> outputs = [];
        for (var end = _view.Now + milliseconds; _view.Now < end;)
        {
            _view = _view with { Now = _view.Now + 100 };
            outputs.AddRange(Handle(new Tick()));
        }

        return outputs;
    }
}
