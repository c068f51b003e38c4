using ActorDist.Management.Problems;
using Xunit;

namespace ActorDist.Cluster.Tests.Problems;

public sealed class FailureLogTests
{
    private const int Entities = 100_000;

    private readonly FailureLog _log = new();

    [Fact]
    public void A_loop_with_a_doubling_backoff_stays_listed_until_it_ends()
    {
        foreach (var second in new[] { 0, 4 })
            _log.AddFailure(FailureKind.Crash, "/user/job", "IOException: offline", At(second));
        Assert.Empty(ProblemsAt(5));

        _log.AddFailure(FailureKind.Crash, "/user/job", "IOException: still offline", At(12));

        var loop = Assert.Single(ProblemsAt(28));
        Assert.Equal(("restarts", "/user/job", At(0), "IOException: still offline"), (loop.Check, loop.Actor, loop.Since, loop.Exception));
        Assert.Empty(ProblemsAt(33));
    }

    [Fact]
    public void Entities_are_reported_as_a_restart_loop_only_if_they_fail_repeatedly()
    {
        FailAll(FailureKind.Crash, second: 0);
        Assert.Empty(ProblemsAt(1));

        FailAll(FailureKind.Crash, second: 10);
        FailAll(FailureKind.Crash, second: 20);

        Assert.Equal("restarts", Assert.Single(ProblemsAt(21)).Check);
    }

    [Theory]
    [InlineData(19, 0.5, false)]
    [InlineData(20, 0.5, true)]
    [InlineData(20, 0.1, false)]
    [InlineData(20, 30.0, false)]
    public void Entities_that_fail_once_each_are_listed_if_many_do_so_for_seconds(int count, double gap, bool isListed)
    {
        for (var i = 0; i < count; i++)
            _log.AddFailure(FailureKind.Crash, $"/system/sharding/cart/1/{i}", "IOException: offline", At(i * gap));

        Assert.Equal(isListed ? 1 : 0, ProblemsAt(count * gap).Count);
        Assert.Empty(ProblemsAt((count * gap) + 11));
    }

    [Fact]
    public void A_failed_start_stays_listed_while_its_actor_stays_stopped_and_another_crash_does_not()
    {
        _log.AddFailure(FailureKind.Start, "/user/ledger", "IOException: offline", At(0));
        _log.AddFailure(FailureKind.Crash, "/user/finished", "IOException: offline", At(0));

        Assert.Equal("/user/ledger", Assert.Single(_log.Problems(At(3600), staysStopped: _ => true)).Actor);
        Assert.Empty(ProblemsAt(3601));
    }

    [Fact]
    public void The_failed_recoveries_of_a_region_share_one_line()
    {
        FailAll(FailureKind.Recovery, second: 0);

        Assert.Contains($"{Entities} times", Assert.Single(ProblemsAt(1)).Message, StringComparison.Ordinal);
        Assert.Empty(ProblemsAt(32));
    }

    [Fact]
    public void A_failed_persist_stays_listed_while_its_actor_stays_stopped()
    {
        _log.AddFailure(FailureKind.Persist, "/user/ledger", "IOException: offline", At(0));

        Assert.Equal("persist", Assert.Single(_log.Problems(At(3600), staysStopped: _ => true)).Check);
        Assert.Empty(ProblemsAt(3601));
    }

    [Theory]
    [InlineData(99, 60, false)]
    [InlineData(100, 6, true)]
    [InlineData(999, 1, false)]
    [InlineData(1000, 1, true)]
    public void Dead_letters_are_a_surge_if_they_last_or_are_very_many(int count, int seconds, bool isSurge)
    {
        for (var i = 0; i < count; i++)
            _log.AddDeadLetter("/user/gone", "Order", At((double)seconds * i / count));

        Assert.Equal(isSurge ? 1 : 0, ProblemsAt(seconds).Count);
        Assert.Empty(ProblemsAt(seconds + 11));
    }

    [Fact]
    public void A_frequent_dead_letter_recipient_is_found_among_many_one_off_recipients()
    {
        for (var i = 0; i < Entities; i++)
            _log.AddDeadLetter(i % 50 == 0 ? "/user/gone" : $"/user/requests/${i}", "Reply", At(i / 10_000.0));

        Assert.Equal("/user/gone", Assert.Single(ProblemsAt(10)).Actor);
    }

    [Fact]
    public void A_table_never_exceeds_its_capacity()
    {
        var table = new StreakTable(TimeSpan.FromMinutes(1));
        for (var i = 0; i < Entities; i++)
            table.Add($"{i}", $"{i}", "", At(0));

        Assert.InRange(table.Read(At(0)).Length, 1, 1000);
    }

    [Fact]
    public void A_long_list_says_how_much_is_left_out()
    {
        var listed = ProblemWatch.Limit(
            Enumerable.Range(0, 40).Select(i => new Problem("mailbox", $"/user/{i}", At(i), "Long.", ""))).ToList();

        Assert.Equal(5, listed.Count);
        Assert.EndsWith("not listed: 35.", listed[^1].Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true, 100, 150, 200, 250)]
    [InlineData(true, 5000, 5000, 5000, 5000)]
    [InlineData(false, 5000, 4900, 4800, 4700)]
    [InlineData(false, 200, 205, 200, 205)]
    [InlineData(false, 100, 2000, 500, 3000)]
    public void A_mailbox_is_a_problem_if_it_grows_or_is_long_and_stalled(bool isProblem, params int[] lengthsEveryFiveSeconds)
    {
        var backlog = new Backlog(At(0), lengthsEveryFiveSeconds[0]);
        foreach (var (index, length) in lengthsEveryFiveSeconds.Index())
            backlog = backlog.Then(length, At(5 * index))!;

        Assert.Equal(isProblem, backlog.IsProblem(At(15)));
        Assert.Null(backlog.Then(99, At(20)));
    }

    private static DateTimeOffset At(double second) => DateTimeOffset.UnixEpoch.AddSeconds(second);

    private List<Problem> ProblemsAt(double second) => _log.Problems(At(second), staysStopped: _ => false);

    private void FailAll(FailureKind kind, int second)
    {
        for (var i = 0; i < Entities; i++)
            _log.AddFailure(kind, $"/system/sharding/cart/{i % 100}/{i}", "IOException: offline", At(second + ((double)i / Entities)));
    }
}
