using ActorDist.Lab.Timelines;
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
            _timeline.Add(new EventLine(At(10 + delay), node, "crash-suspected", "n1", Detail: "its connection closed"));
            _timeline.Add(new EventLine(At(20 + delay), node, "member-unreachable", "n1"));
            _timeline.Add(new EventLine(At(21 + delay), node, "member-down", "n1"));
            _timeline.Add(new EventLine(At(22 + delay), node, "crash-decided", "n1", "n2", Detail: "refused n2, n3; vetoed by nobody"));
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

    private static DateTimeOffset At(int ms) => DateTimeOffset.FromUnixTimeMilliseconds(ms);

    private void AssertSteps(string expected)
    {
        _timeline.Advance(DateTimeOffset.MaxValue);
        Assert.Equal(expected, string.Join('\n', _timeline.Steps.Select(step => $"{step.At.Millisecond} {step.Kind}: {step.Text}")));
    }
}
