using ActorDist.NodeVerification.Simulation.Failover;
using Xunit;

namespace ActorDist.Lab.Tests.Simulation;

/// <summary>
/// The replicas are a, b and c, and d is a spare. A state is written as the running nodes, the broken links such as "ab", and the
/// owners of the only shard.
/// </summary>
public sealed class FailoverRuleTests
{
    private const string Shard = "request/0";

    private readonly ConnectionHistory _history = new();
    private readonly MajorityStaysRule _stays = new(toleratedSeconds: 5);
    private readonly SingleOwnerRule _owners;
    private readonly LastMajorityRule _lastMajority;
    private string? _violation;
    private int _now;

    public FailoverRuleTests()
    {
        _owners = new SingleOwnerRule(_history);
        _lastMajority = new LastMajorityRule(_history);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void Either_end_of_a_broken_link_may_exit_but_not_both(int secondsApart)
    {
        Run(seconds: 20, "abc", "bc");
        Assert.False(_lastMajority.NoteExit("b"));

        Run(secondsApart, "ac", "bc");
        Assert.True(_lastMajority.NoteExit("c"));
    }

    /// <summary>The members that a, b and c list.</summary>
    [Theory]
    [InlineData("a", "bc", "bc", true)]
    [InlineData("a", "b", "", true)]
    [InlineData("ab", "ab", "c", false)]
    [InlineData("abc", "bc", "bc", false)]
    [InlineData("a", "abc", "abc", false)]
    [InlineData("a", "", "", false)]
    [InlineData("", "bc", "bc", false)]
    public void Only_a_member_of_a_second_cluster_without_a_majority_must_yield(string a, string b, string c, bool mustYield)
    {
        NodeSample[] nodes = [Listing("a", a), Listing("b", b), Listing("c", c)];
        var sample = new ClusterSample(At: 0, nodes, new HashSet<(string, string)>(), [["a", "b", "c"]]);

        Assert.Equal(mustYield, sample.IsInSplitMinority("a"));

        static NodeSample Listing(string name, string members) =>
            new(name, Start: 1, Disk: name, new HashSet<string>(StringComparer.Ordinal))
            {
                Fellows = [.. members.Select(each => $"{each}")],
            };
    }

    [Fact]
    public void An_exit_is_not_blamed_for_a_majority_that_was_already_lost_to_a_fault()
    {
        Run(seconds: 20, "abc", "bc");
        Run(seconds: 1, "ac", "bc");

        Assert.False(_lastMajority.NoteExit("c"));
    }

    [Fact]
    public void Nodes_that_were_all_isolated_may_still_exit_just_after_the_repair()
    {
        Run(seconds: 20, "abc", "ab ac bc");
        Run(seconds: 1, "abc");

        Assert.All("abc", node => Assert.False(_lastMajority.NoteExit($"{node}")));
    }

    [Theory]
    [InlineData("abcd", "", "abc")]
    [InlineData("ab", "", "ab")]
    [InlineData("ad", "", "")]
    [InlineData("abc", "ac", "abc")]
    [InlineData("abc", "ab ca", "bc")]
    public void Each_replica_of_a_connected_majority_must_answer(string running, string broken, string answering)
    {
        Run(seconds: 6, running, broken);

        Assert.Equal(answering, MustAnswer(sentAt: _now));
    }

    [Fact]
    public void A_majority_gets_five_seconds_after_a_restart()
    {
        Run(seconds: 10, "ab");
        Run(seconds: 5, "ab", start: 2);
        Assert.Equal("", MustAnswer(sentAt: _now));

        Run(seconds: 1, "ab", start: 2);
        Assert.Equal("ab", MustAnswer(sentAt: _now));
    }

    [Fact]
    public void A_fault_during_an_operation_excuses_only_the_nodes_that_lose_their_majority()
    {
        Run(seconds: 10, "abc");
        Run(seconds: 1, "abc", "ab ac");
        Run(seconds: 1, "abc");

        Assert.Equal("bc", MustAnswer(sentAt: _now - 2));
    }

    [Theory]
    [InlineData("", 60, "")]
    [InlineData("ab ac", 4, "")]
    [InlineData("ab ac", 5, "a")]
    [InlineData("ac", 5, "ac")]
    [InlineData("cd", 5, "d")]
    [InlineData("ab ac bc", 5, "abcd")]
    public void Only_a_node_outside_some_majority_may_exit(string broken, int seconds, string mayExit)
    {
        Run(seconds, "abcd", broken);

        Assert.Equal(mayExit, string.Concat("abcd".Where(node => _stays.MayExit($"{node}"))));
    }

    [Theory]
    [InlineData("isolated", true)]
    [InlineData("paused", true)]
    [InlineData("dead", false)]
    public void A_node_may_yield_to_a_flapping_peer_only_if_the_faults_are_too_short_to_detect(string fault, bool mayYield)
    {
        Run(seconds: 1, "abc");
        for (var flap = 0; flap < 4; flap++)
        {
            Run(seconds: 1, "abc", "bc");
            RunWithFaultyPeer(seconds: 3, fault);
        }

        Assert.Equal(mayYield, _stays.MayExit("c"));
        Assert.False(_stays.MayExit("a"));
    }

    [Theory]
    [InlineData("abc", true)]
    [InlineData("ab", false)]
    public void A_process_that_was_paused_since_its_start_may_exit_only_if_it_had_joined(string members, bool mayExit)
    {
        Run(seconds: 1, "abc");
        Run(seconds: 15, "ab", start: 2, paused: "c", members: members);
        Run(seconds: 15, "ab", start: 2, paused: "c", members: "ab");
        Run(seconds: 12, "abc", start: 2);

        Assert.Equal(mayExit, _stays.MayExit("c"));
        Assert.False(_stays.MayExit("a"));
    }

    [Theory]
    [InlineData("isolated", "isolated")]
    [InlineData("paused", "paused")]
    [InlineData("dead", "dead")]
    [InlineData("paused", "isolated")]
    [InlineData("isolated", "paused")]
    [InlineData("dead", "isolated")]
    public void A_node_may_not_yield_to_a_peer_that_fell_silent_for_good_within_the_tolerance(string firstFault, string secondFault)
    {
        Run(seconds: 1, "abc");
        Run(seconds: 4, "abc", "bc");
        for (var second = 0; second < 30; second++)
        {
            RunWithFaultyPeer(seconds: 1, second < 10 ? firstFault : secondFault);
            Assert.False(_stays.MayExit("c"));
        }
    }

    [Theory]
    [InlineData("ab ac bc", true)]
    [InlineData("ab ac", false)]
    [InlineData("", false)]
    public void A_node_may_restart_again_at_once_only_while_there_is_still_no_majority(string broken, bool mayExit)
    {
        Run(seconds: 20, "abc", "ab ac bc");
        Run(seconds: 3, "abc", broken, start: 2);

        Assert.Equal(mayExit, _stays.MayExit("a"));
    }

    [Fact]
    public void Waiting_for_the_bootstrap_does_not_permit_a_node_to_exit()
    {
        _now = 10;
        _stays.Observe(Sample("abc", "", "", start: 1) with { ReplicaSets = [] });

        Assert.False(_stays.MayExit("a"));
    }

    [Theory]
    [InlineData(10, 1, true)]
    [InlineData(16, 1, false)]
    [InlineData(1, 2, false)]
    public void After_a_partition_heals_only_the_isolated_process_may_exit_and_only_promptly(int backFor, int start, bool mayExit)
    {
        Run(seconds: 10, "abc", "ab ac");
        Run(backFor, "abc", start: start);

        Assert.Equal(mayExit, _stays.MayExit("a"));
    }

    [Theory]
    [InlineData("abc", "", "a", null)]
    [InlineData("abcd", "", "d", null)]
    [InlineData("abcd", "cd", "d", null)]
    [InlineData("abcd", "bd cd", "d", "has not run in the connected majority for 30 s")]
    [InlineData("a", "", "", null)]
    [InlineData("abc", "", "", "has not run in the connected majority for 30 s")]
    [InlineData("abc", "ab ac", "a", "has not run in the connected majority for 30 s")]
    [InlineData("abc", "ab", "ab", "has run on a and b for 30 s")]
    public void A_shard_must_have_one_owner_within_the_bound(string running, string broken, string owners, string? violation)
    {
        Run(seconds: 31, running, broken, owners);
        Assert.Null(_violation);

        Run(seconds: 1, running, broken, owners);
        Assert.Equal(violation, _violation?.Replace($"the shard {Shard} ", "", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("abc", true)]
    [InlineData("ab", false)]
    public void An_isolated_owner_must_yield_to_a_majority_that_it_knew(string runningBefore, bool isViolation)
    {
        Run(seconds: 10, runningBefore, owners: runningBefore);
        Run(seconds: 32, "abc", broken: "ab ac", owners: "ab");

        Assert.Equal(isViolation, _violation is not null);
    }

    [Fact]
    public void A_link_that_flaps_outside_the_majority_does_not_extend_the_failover_deadline()
    {
        for (var flap = 0; flap < 4; flap++)
        {
            Run(seconds: 4, "abc", "ab ac");
            Run(seconds: 4, "abc");
        }

        Assert.NotNull(_violation);
    }

    [Theory]
    [InlineData("01", "2", null)]
    [InlineData("012", "", "a runs 3 request shards, but b runs 0")]
    [InlineData("01", "12", "the shard request/1 has 2 owners")]
    [InlineData("0", "1", "the shard request/2 has 0 owners")]
    public void An_even_spread_differs_by_at_most_one_shard(string onA, string onB, string? problem)
    {
        var sample = Sample("", "", "", start: 1) with { Nodes = [new("a", 1, "a", Shards(onA)), new("b", 1, "b", Shards(onB))] };

        Assert.Equal(problem, EvenSpreadRule.Problem(sample, [.. Shards("012")]));
    }

    [Theory]
    [InlineData("c", "a", true)]
    [InlineData("", "a", false)]
    [InlineData("cc", "a", false)]
    [InlineData("c", "c", false)]
    [InlineData("c", "ab", false)]
    public void An_expectation_requires_exactly_its_exits_and_owners(string exited, string owners, bool holds)
    {
        var expectation = new Expectation(At: 0, Exited: ["c"], ShardsOn: ["a", "b"]);

        var problem = expectation.Problem(Sample("abc", "", owners, start: 1), [Shard], exited.Select(node => $"{node}"));

        Assert.Equal(holds, problem is null);
    }

    [Theory]
    [InlineData(true, 1, true)]
    [InlineData(false, 1, false)]
    [InlineData(true, 2, false)]
    public void A_node_must_be_a_member_15_seconds_after_the_last_fault_or_start(bool wasCalm, int start, bool isViolated)
    {
        var rule = new ReturnRule();
        var member = new RunningProcess("n1", Start: 1, Run: 1, SeesUp: ["n1"]);
        Assert.Null(rule.Observe(at: 0, isCalm: true, [member, new("n2", Start: 1, Run: 1, SeesUp: [])]));
        Assert.Null(rule.Observe(at: 15, wasCalm, [member, new("n2", start, Run: 1, SeesUp: [])]));

        Assert.Equal(isViolated, rule.Observe(at: 15.1, isCalm: true, [member, new("n2", start, Run: 1, SeesUp: [])]) is not null);
    }

    [Fact]
    public void Only_a_restart_within_a_process_counts_as_a_return()
    {
        var rule = new ReturnRule();
        rule.Observe(at: 0, isCalm: true, [new("n1", Start: 1, Run: 1, SeesUp: [])]);
        rule.Observe(at: 1, isCalm: true, [new("n1", Start: 1, Run: 1, SeesUp: ["n1"])]);
        rule.Observe(at: 2, isCalm: true, [new("n1", Start: 2, Run: 2, SeesUp: ["n1"])]);
        Assert.Equal(0, rule.Returns);

        rule.Observe(at: 3, isCalm: true, [new("n1", Start: 2, Run: 3, SeesUp: ["n1"])]);

        Assert.Equal(1, rule.Returns);
    }

    private static HashSet<string> Shards(string numbers) =>
        numbers.Select(number => $"request/{number}").ToHashSet(StringComparer.Ordinal);

    private string MustAnswer(int sentAt) =>
        string.Concat("abcd".Where(node => new MajorityAnswersRule(_history).MustAnswer($"{node}", sentAt)));

    private ClusterSample Sample(string running, string broken, string owners, int start)
    {
        var nodes = running.Select(node =>
            new NodeSample($"{node}", start, Disk: $"{node}", Shards(owners.Contains(node, StringComparison.Ordinal) ? "0" : "")));
        var links = broken.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(link => (link[..1], link[1..]));
        return new ClusterSample(_now, [.. nodes], links.ToHashSet(), [["a", "b", "c"]]);
    }

    /// <summary>The link between b and c is broken, and b has the fault.</summary>
    private void RunWithFaultyPeer(int seconds, string fault)
    {
        if (fault is "isolated")
            Run(seconds, "abc", "bc ab");
        else
            Run(seconds, "ac", "bc", paused: fault is "paused" ? "b" : "");
    }

    private void Run(
        int seconds, string running, string broken = "", string owners = "", int start = 1, string paused = "", string members = "abc")
    {
        for (var second = 0; second < seconds; second++)
        {
            _now++;
            var sample = Sample(running, broken, owners, start) with
            {
                Stalled = [.. paused.Select(node => ($"{node}", start))],
                Members = [.. members.Select(node => $"{node}")],
            };
            _history.Observe(sample);
            _stays.Observe(sample);
            _lastMajority.Observe(sample);
            _violation ??= _owners.Observe(sample, [Shard]);
        }
    }
}
