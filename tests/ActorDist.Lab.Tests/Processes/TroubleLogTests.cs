using ActorDist.Harness.Applications;
using ActorDist.Lab.LocalDashboard;
using ActorDist.Management.Problems;
using Xunit;

namespace ActorDist.Lab.Tests.Processes;

public sealed class TroubleLogTests
{
    private readonly TroubleLog _log = new();

    [Fact]
    public void A_problem_stays_one_while_its_text_changes_and_is_new_if_it_returns()
    {
        Observe(10, ProblemOf("/user/job", "3 times"));
        Observe(20, ProblemOf("/user/job", "9 times"));
        Observe(30);
        Observe(40, ProblemOf("/user/job", "4 times"));

        var spans = _log.All.Select(each => $"{each.At}-{each.EndedAt} {each.FirstMessage}, {each.Problem.Message} on {each.Problem.Node}");
        Assert.Equal(["10-30 3 times, 9 times on n1", "40- 4 times, 4 times on n1"], spans, StringComparer.Ordinal);
    }

    [Fact]
    public void Problems_of_one_kind_without_an_actor_are_kept_apart()
    {
        Observe(10, ProblemOf("", "A is too large"), ProblemOf("", "B has no serializer"));

        Assert.Equal(2, _log.All.Count);
    }

    [Fact]
    public void A_flood_of_short_problems_does_not_displace_one_that_lasts()
    {
        for (var time = 1; time <= 3 * TroubleLog.Kept; time++)
            Observe(time, ProblemOf("/user/lasting", ""), ProblemOf($"/user/short{time}", ""));

        Assert.Equal(TroubleLog.Kept + 2, _log.All.Count);
        Assert.Equal(1, _log.All[0].At);
        Assert.Null(_log.All[0].EndedAt);
    }

    [Fact]
    public void The_exception_of_an_earlier_start_is_no_crash()
    {
        var start = $"{AgentSettings.StartLine} n1";
        string[] crash = [start, "Unhandled exception. System.IO.IOException: full", "   at Shop.Start()"];

        Assert.Equal("System.IO.IOException: full", AppLog.UnhandledException(crash));
        Assert.Null(AppLog.UnhandledException([.. crash, start, "warn: System.TimeoutException: handled"]));
    }

    private static Problem ProblemOf(string actor, string message) =>
        new(ProblemChecks.Restarts, actor, DateTimeOffset.UnixEpoch, message, Remedy: "");

    private void Observe(long now, params Problem[] problems) => _log.Observe(now, Trouble.OfNode("n1", problems));
}
