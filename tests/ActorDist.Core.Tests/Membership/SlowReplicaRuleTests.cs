using ActorDist.Core.Consensus;
using ActorDist.Core.Membership;
using Xunit;

namespace ActorDist.Core.Tests.Membership;

/// <summary>The rule runs on replica 1. The latencies are those of replica 2, 3 and so on.</summary>
public sealed class SlowReplicaRuleTests
{
    private readonly SlowReplicaRule _rule = new(Id(1));
    private Configuration _replicas = Of(3);
    private long _now;

    [Theory]
    [InlineData(new long[] { 2, 400 }, new[] { 3 })]
    [InlineData(new long[] { 2, 50 }, new[] { 3 })]
    [InlineData(new long[] { 2, 30 }, new int[0])]
    [InlineData(new long[] { 15, 50 }, new int[0])]
    [InlineData(new long[] { 150, 400 }, new int[0])]
    [InlineData(new long[] { 400, 400 }, new int[0])]
    [InlineData(new long[] { 400 }, new int[0])]
    [InlineData(new long[] { 2, 400, 3, 900 }, new[] { 3, 5 })]
    [InlineData(new long[] { 2, 400, 400, 400 }, new int[0])]
    public void A_replica_is_slow_if_it_is_far_behind_a_majority(long[] latencies, int[] slow)
    {
        _replicas = Of(latencies.Length + 1);

        Sample(SlowReplicaRule.Samples, latencies);

        Assert.Equal(slow.Select(Id).Order(), _rule.Slow.Order());
    }

    [Fact]
    public void A_short_stall_changes_nothing_and_one_fast_answer_ends_the_suspicion()
    {
        Sample(SlowReplicaRule.Samples - 1, 2, 400);
        Assert.Empty(_rule.Slow);

        Sample(1, 2, 400);
        Assert.Equal([Id(3)], _rule.Slow);

        Sample(1, 2, 2);
        Assert.Empty(_rule.Slow);
    }

    [Fact]
    public void A_replica_near_the_limit_does_not_flap()
    {
        Sample(SlowReplicaRule.Samples, 2, 35);
        Sample(1, 2, 25);

        Assert.Equal([Id(3)], _rule.Slow);
    }

    [Fact]
    public void A_slow_replica_is_needed_again_once_the_fast_one_is_gone()
    {
        Sample(SlowReplicaRule.Samples, 2, 400);

        _now += SlowReplicaRule.SampleLifetime + 1;
        _rule.Answered(Id(3), 400, findsSelfSlow: false, _now);
        _rule.Compare(_replicas, _now);

        Assert.Empty(_rule.Slow);
    }

    [Theory]
    [InlineData(false, false)]
    [InlineData(true, true)]
    public void A_node_counts_itself_as_slow_only_if_a_majority_does(bool doBothAgree, bool isSlow)
    {
        _rule.Answered(Id(2), 400, findsSelfSlow: true, _now);
        _rule.Answered(Id(3), 400, findsSelfSlow: doBothAgree, _now);

        _rule.Compare(_replicas, _now);

        Assert.Equal(isSlow, _rule.Slow.Contains(Id(1)));
    }

    [Fact]
    public void The_replicas_that_are_not_slow_are_always_a_majority()
    {
        var random = new Random(1);
        var slowSeen = 0;
        for (var step = 0; step < 5_000; step++)
        {
            if (step % 50 == 0)
                _replicas = Of(random.Next(1, 10));

            Sample(1, [.. _replicas.Members.Skip(1).Select(_ => random.GetItems<long>([1, 50, 400, 900, 1_900], 1)[0])]);

            slowSeen += _rule.Slow.Count;
            Assert.True(2 * _rule.Slow.Count < _replicas.Members.Length, $"step {step}");
        }

        Assert.True(slowSeen > 0);
    }

    private static ReplicaId Id(int number) => new(0, (ulong)number);

    private static Configuration Of(int replicas) =>
        Configuration.Stable(1, Enumerable.Range(1, replicas).Select(number => new Member(Id(number), $"n{number}")));

    private void Sample(int times, params long[] latencies)
    {
        for (var time = 0; time < times; time++)
        {
            _now += 250;
            foreach (var (index, latency) in latencies.Index())
                _rule.Answered(Id(index + 2), latency, findsSelfSlow: false, _now);

            _rule.Compare(_replicas, _now);
        }
    }
}
