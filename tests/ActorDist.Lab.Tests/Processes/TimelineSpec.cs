using ActorDist.Management.Timelines;
using Xunit;

namespace ActorDist.Lab.Tests.Processes;

public sealed class TimelineSpec
{
    private readonly Timeline _timeline = new();

    public TimelineSpec() => _timeline.Know(["n1", "n2", "n3"], "n1", [new("0", "n1"), new("1", "n1"), new("2", "n2")]);

    [Fact]
    public void A_crash_is_told_once_and_in_order_however_the_reports_arrive()
    {
        foreach (var (node, delay) in new[] { ("n3", 5), ("n2", 0) })
        {
            _timeline.Add(new EventLine(At(10 + delay), node, "crash-suspected", "n1", Detail: "its connection closed")
            {
                Fields = new() { LostConnection = true },
            });
            _timeline.Add(new EventLine(At(20 + delay), node, "member-unreachable", "n1"));
            _timeline.Add(new EventLine(At(21 + delay), node, "member-down", "n1"));
            _timeline.Add(new EventLine(At(22 + delay), node, "crash-decided", "n1", "n2", Fields: new() { RefusedBy = ["n2", "n3"] }));
            _timeline.Add(new EventLine(At(30 + delay), node, "member-removed", "n1"));
        }

        _timeline.Add(new EventLine(At(40), "n2", "shard-allocated", "request/0", To: "n3"));
        _timeline.Add(new EventLine(At(41), "n2", "shard-recovered", "converger/2", "n1", "n3"));
        _timeline.Add(new EventLine(At(42), "n2", "shard-allocated", "request/1", To: "n2"));
        _timeline.Add(new FaultRecord(At(0), "kill", ["n1"]));

        AssertSteps("""
            0 killed: n1 is dead (SIGKILL), with 2 shards and the shard coordinator
            10 noticed: n2 suspects n1: its connection closed
            21 downed: n2 downed n1 on crash evidence, not phi: its port refused n2, n3
            30 removed: n1 is no longer a member
            40 coordinator: n2 is now the oldest member and takes over from n1
            40 moved: 2 shards from n1 to n2, n3
            """);
    }

    /// <summary>An Exiting node may have stopped cleanly, for example if its release does not announce the end of its exit.</summary>
    [Fact]
    public void A_crash_that_a_node_reports_without_fields_is_still_told()
    {
        _timeline.Add(new EventLine(At(0), "n2", "crash-decided", "n1", "n2", Detail: "refused n2, n3; vetoed by nobody"));

        _timeline.Advance(DateTimeOffset.MaxValue);

        var step = Assert.Single(_timeline.Steps);
        Assert.Equal("n2 downed n1 on crash evidence, not phi: its port is closed", step.Text);
        Assert.Equal("crash-evidence", step.Mechanism);
    }

    [Theory]
    [InlineData("member-exiting", "n1 downed n3, which ended while it was exiting: its port refused n1, n2")]
    [InlineData("member-leaving", "n1 downed n3 on crash evidence, not phi: its port refused n1, n2")]
    public void A_closed_port_is_reported_as_a_crash_only_before_the_node_is_exiting(string lastStatus, string expectedText)
    {
        _timeline.Add(new EventLine(At(0), "n1", "member-leaving", "n3"));
        _timeline.Add(new EventLine(At(10), "n1", lastStatus, "n3"));
        _timeline.Add(new EventLine(At(20), "n1", "crash-decided", "n3", "n1", Fields: new() { RefusedBy = ["n1", "n2"] }));
        _timeline.Add(new EventLine(At(21), "n1", "member-down", "n3"));
        _timeline.Add(new EventLine(At(30), "n1", "member-removed", "n3"));
        _timeline.Advance(DateTimeOffset.MaxValue);

        Assert.Equal("leaving downed removed", string.Join(' ', _timeline.Steps.Select(step => step.Kind)));
        Assert.Equal(expectedText, _timeline.Steps[1].Text);
    }

    [Fact]
    public void A_new_node_that_learns_of_the_old_members_does_not_make_them_join()
    {
        foreach (var member in new[] { "n1", "n2", "n3", "n4" })
            _timeline.Add(new EventLine(At(20), "n4", "member-up", member));
        _timeline.Add(new EventLine(At(10), "n1", "member-up", "n4"));

        AssertSteps("10 joined: n4 is Up, first seen by n1");
    }

    [Fact]
    public void A_kill_during_a_rebalance_gets_its_own_moves()
    {
        _timeline.Add(new EventLine(At(0), "n1", "shard-handed-off", "request/0", "n1", "n3"));
        _timeline.Add(new FaultRecord(At(10), "kill", ["n3"]));
        _timeline.Add(new EventLine(At(20), "n1", "shard-recovered", "request/0", "n3", "n2"));
        _timeline.Advance(DateTimeOffset.MaxValue);

        Assert.Equal("coordinator moved killed moved", string.Join(' ', _timeline.Steps.Select(step => step.Kind)));
    }

    [Fact]
    public void The_observer_is_the_node_that_missed_the_heartbeats()
    {
        _timeline.Add(new EventLine(At(0), "n1", "phi-rose", "n3"));
        _timeline.Add(new EventLine(At(1), "n1", "phi-fell", "n3"));
        _timeline.Add(new EventLine(At(10), "n1", "member-unreachable", "n3"));
        _timeline.Add(new EventLine(At(20), "n2", "phi-rose", "n3"));

        AssertSteps("10 unreachable: n2 marked n3 unreachable: its heartbeats stopped and phi passed the threshold");
    }

    [Fact]
    public void A_fault_counts_the_shards_from_before_it()
    {
        _timeline.Add(new FaultRecord(At(0), "stop", ["n1"]));
        _timeline.Know([], "n1", [new("0", "n3")]);

        AssertSteps("0 stopping: n1 is asked to leave (SIGTERM), with 2 shards and the shard coordinator");
    }

    [Fact]
    public void The_suspicions_of_a_node_that_is_cut_off_do_not_hide_a_later_failure()
    {
        Suspect(0, "n1", "n3");
        Suspect(10, "n2", "n1");
        Suspect(500, "n2", "n3");
        _timeline.Add(new EventLine(At(900), "n2", "member-down", "n3"));

        AssertSteps("""
            0 unreachable: n1 marked n3 unreachable: its heartbeats stopped and phi passed the threshold
            10 unreachable: n2 marked n1 unreachable: its heartbeats stopped and phi passed the threshold
            500 unreachable: n2 marked n3 unreachable: its heartbeats stopped and phi passed the threshold
            900 downed: n2 downed n3, unreachable for 0.4 s (split-brain resolver or operator)
            """);
    }

    [Fact]
    public void A_node_that_shuts_down_does_not_remove_the_survivors()
    {
        foreach (var member in new[] { "n1", "n2", "n3" })
            _timeline.Add(new EventLine(At(10), "n2", "member-removed", member));
        _timeline.Add(new EventLine(At(20), "n1", "member-removed", "n2"));

        AssertSteps("20 removed: n2 is no longer a member");
    }

    [Fact]
    public void A_late_report_about_the_previous_process_does_not_remove_a_restarted_node()
    {
        _timeline.Add(new EventLine(At(0), "n1", "member-removed", "n2"));
        _timeline.Add(new EventLine(At(10), "n1", "member-up", "n2"));
        _timeline.Add(new EventLine(At(20), "n3", "member-removed", "n2"));
        _timeline.Add(new EventLine(At(21), "n3", "member-up", "n2"));

        AssertSteps("""
            0 removed: n2 is no longer a member
            10 joined: n2 is Up, first seen by n1
            """);
    }

    [Fact]
    public void A_node_that_wakes_from_a_pause_does_not_make_the_others_unreachable()
    {
        Suspect(0, "n1", "n3");
        Suspect(9000, "n3", "n1");
        _timeline.Add(new EventLine(At(9100), "n2", "member-unreachable", "n1"));
        _timeline.Add(new EventLine(At(9050), "n3", "phi-fell", "n1"));
        _timeline.Add(new EventLine(At(9200), "n2", "member-reachable", "n1"));

        AssertSteps("0 unreachable: n1 marked n3 unreachable: its heartbeats stopped and phi passed the threshold");
    }

    [Fact]
    public void Each_fault_command_is_one_step_however_many_nodes_record_it()
    {
        _timeline.Add(new FaultRecord(At(5), "partition", ["n3"]));
        foreach (var (node, delay) in new[] { ("n1", 0), ("n3", 1), ("n2", 2) })
        {
            _timeline.Add(new EventLine(At(10 + delay), node, "injected-fault", "partition", Detail: "n3 is cut off from n1, n2"));
            _timeline.Add(new EventLine(At(20 + delay), node, "injected-fault", "heal"));
            _timeline.Add(new EventLine(At(30 + delay), node, "injected-fault", "partition", Detail: "n3 is cut off from n1, n2"));
            _timeline.Add(new EventLine(At(40 + delay), node, "injected-fault", "kill", To: "n2"));
        }

        _timeline.Add(new TimelineStep(At(200), "ended", "n2", By: null, "the process of n2 has ended", []));

        AssertSteps("""
            10 partitioned: n3 is cut off from n1, n2
            20 healed: the link faults are removed
            30 partitioned: n3 is cut off from n1, n2
            40 killed: n2 is dead (SIGKILL), with 1 shards
            """);
    }

    [Fact]
    public void A_timed_pause_ends_only_when_the_node_reports_that_it_runs_again()
    {
        _timeline.Add(new EventLine(At(10), "n1", "injected-fault", "pause", To: "n3", Detail: "100ms"));
        _timeline.Add(new EventLine(At(150), "n3", "injected-fault", "resume", To: "n3"));
        _timeline.Add(new EventLine(At(200), "n1", "injected-fault", "pause", To: "n3", Detail: "300ms"));

        AssertSteps("""
            10 paused: n3 is paused (SIGSTOP)
            150 resumed: n3 is running again (SIGCONT)
            200 paused: n3 is paused (SIGSTOP)
            """);
    }

    [Fact]
    public void Resetting_a_clock_is_a_healing()
    {
        _timeline.Add(new EventLine(At(10), "n2", "injected-fault", "clock", To: "n2", Fields: new() { SkewMs = 0 }));

        AssertSteps("10 healed: the clock of n2 has no offset any more");
    }

    private static DateTimeOffset At(int ms) => DateTimeOffset.FromUnixTimeMilliseconds(ms);

    private void Suspect(int ms, string observer, string member)
    {
        _timeline.Add(new EventLine(At(ms), observer, "phi-rose", member));
        _timeline.Add(new EventLine(At(ms), observer, "member-unreachable", member));
    }

    private void AssertSteps(string expected)
    {
        _timeline.Advance(DateTimeOffset.MaxValue);
        Assert.Equal(expected, string.Join('\n', _timeline.Steps.Select(step => $"{step.At.Millisecond} {step.Kind}: {step.Text}")));
    }
}
