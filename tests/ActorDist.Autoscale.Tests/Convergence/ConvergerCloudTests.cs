using ActorDist.Autoscale.Cloud;
using ActorDist.Autoscale.Convergence.Converging;
using ActorDist.Autoscale.Convergence.Planning;
using Xunit;

namespace ActorDist.Autoscale.Tests.Convergence;

/// <summary>The converger against an unreliable cloud: listings that lag, deletions that never finish, and rate limits.</summary>
public sealed class ConvergerCloudTests
{
    private const long Start = 1_000_000;
    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan Lag = TimeSpan.FromSeconds(10);

    private readonly Converger _converger = new(
        new ConvergerLimits(new PlanLimits(10, 10, TimeSpan.FromHours(1)), 5, Poll, Poll, TimeSpan.FromSeconds(1), 10) { ListingLag = Lag });

    private ConvergenceGoal _goal = new(1, Version: 7, IsDirty: true) { LaunchVersion = 1 };

    [Fact]
    public void An_unlisted_new_server_is_awaited_and_then_requested_again_with_its_token()
    {
        var create = Assert.IsType<PlanStep.Create>(Step(Begin(Start)));
        Assert.Equal(Poll, Pause(Next(_converger.OnStepEnded(create, CloudAnswer.Done), Start + 1)));

        // A new decision must not create a second server while the first may still appear.
        _goal = _goal with { Version = 8 };
        Assert.Equal(Poll, Pause(Next(_converger.Wake(), Start + 2)));

        var lost = Assert.IsType<PlanStep.Create>(Step(Next(_converger.Wake(), Start + 1 + (long)Lag.TotalMilliseconds)));
        Assert.Equal("8-1-0", lost.Order.Token);
        Assert.IsType<ConvergerOutput.Settle>(Assert.Single(Next(_converger.OnStepEnded(lost, CloudAnswer.Done), Start + 20_000, Server("a", lost.Order.Token))));
    }

    [Fact]
    public void A_deleted_server_that_stays_listed_is_awaited_and_then_replaced()
    {
        var broken = Server("a", "0-0-a") with { Status = ServerStatus.Error };
        var delete = Assert.IsType<PlanStep.Delete>(Step(Begin(Start, broken)));
        Assert.Equal(Poll, Pause(Next(_converger.OnStepEnded(delete, CloudAnswer.Done), Start + 1, broken)));

        var steps = Next(_converger.Wake(), Start + (long)Lag.TotalMilliseconds, broken).Cast<ConvergerOutput.Execute>().Select(output => output.Step).ToArray();
        Assert.Equal("Delete Create", string.Join(' ', steps.Select(step => step.GetType().Name)));
    }

    [Fact]
    public void A_group_does_not_converge_while_a_server_is_listed_after_its_second_deletion()
    {
        _goal = _goal with { Desired = 0 };
        var broken = Server("a", "0-0-a") with { Status = ServerStatus.Error };
        var first = Step(Begin(Start, broken));
        var afterLag = Start + (long)Lag.TotalMilliseconds;
        var second = Step(Next(_converger.OnStepEnded(first, CloudAnswer.Done), afterLag, broken));

        Assert.Equal(Poll, Pause(Next(_converger.OnStepEnded(second, CloudAnswer.Done), afterLag + 1, broken)));

        var settle = Assert.IsType<ConvergerOutput.Settle>(Assert.Single(Next(_converger.Wake(), afterLag + 2)));
        Assert.True(settle.IsConverged);
    }

    [Fact]
    public void A_server_that_survives_its_deletions_is_reported_and_polled_slowly_until_it_is_gone()
    {
        _goal = _goal with { Desired = 0 };
        var broken = Server("a", "0-0-a") with { Status = ServerStatus.Error };
        var now = Start;
        var delete = Step(Begin(now, broken));
        for (var deletions = 1; deletions <= 10; deletions++)
        {
            Assert.Equal(Poll, Pause(Next(_converger.OnStepEnded(delete, CloudAnswer.Done), now + 1, broken)));
            now += (long)Lag.TotalMilliseconds;
            delete = Step(Next(_converger.Wake(), now, broken));
        }

        var report = Assert.IsType<ConvergerOutput.Settle>(Assert.Single(_converger.OnStepEnded(delete, CloudAnswer.Done)));
        Assert.Equal(["Server a is still listed after 10 acknowledged deletions. Check it in the cloud."], report.Errors);
        var nextRound = _converger.OnRecord(new RecordReply(RecordOutcome.Done, 1, _goal));
        Assert.Equal(TimeSpan.FromSeconds(1), Pause(Next(nextRound, now + 1, broken)));

        var afterRemoval = Assert.IsType<ConvergerOutput.Settle>(Assert.Single(Next(_converger.Wake(), now + 2)));
        Assert.True(afterRemoval.IsConverged);
        Assert.Empty(afterRemoval.Errors);
    }

    [Fact]
    public void The_converger_honours_retry_after_even_if_it_is_woken()
    {
        var create = Step(Begin(Start));
        var busy = new CloudAnswer(CloudOutcome.Busy, "OverLimitError") { RetryAfter = TimeSpan.FromSeconds(42) };
        var timer = Assert.IsType<ConvergerOutput.StartTimer>(Assert.Single(_converger.OnStepEnded(create, busy)));
        Assert.Equal(TimeSpan.FromSeconds(42), timer.Delay);
        Assert.Empty(_converger.Wake());
        Assert.IsType<ConvergerOutput.Read>(Assert.Single(_converger.OnTimer(timer.Number)));

        // A listing can carry Retry-After too. An absurd delay is capped.
        _converger.OnRecord(new RecordReply(RecordOutcome.Done, 1, _goal));
        var listing = new CloudListing([], "OverLimitError") { RetryAfter = TimeSpan.FromDays(365) };
        Assert.Equal(TimeSpan.FromMinutes(10), Pause(_converger.OnGathered(listing, Start)));
    }

    [Fact]
    public void Should_repeat_an_unanswered_creation_under_its_token_after_the_goal_has_changed()
    {
        var create = Step(Begin(Start));
        _converger.OnStepEnded(create, new CloudAnswer(CloudOutcome.Unknown, "no answer"));
        _goal = _goal with { Version = 8 };

        Assert.Equal(create, Step(Begin(Start + 1)));
    }

    [Fact]
    public void Should_record_a_created_server_before_it_hands_over()
    {
        var create = Step(Begin(Start));
        _converger.Drain();

        var output = Assert.Single(_converger.OnStepEnded(create, CloudAnswer.Done with { ServerId = "a" }));

        Assert.Equal("a", Assert.Single(Assert.IsType<ConvergerOutput.Settle>(output).Servers).Id);
        Assert.IsType<ConvergerOutput.Stop>(Assert.Single(_converger.OnRecord(new RecordReply(RecordOutcome.Done, 1, _goal))));
    }

    [Fact]
    public void Servers_chosen_for_deletion_are_deleted_even_if_the_desired_size_drops_again()
    {
        Assert.IsType<ConvergerOutput.RecordVictims>(Assert.Single(Begin(Start, Server("a", "1"), Server("b", "2"))));

        var next = _converger.OnRecord(new RecordReply(RecordOutcome.Done, 1, _goal with { Desired = 0, Version = 8, Victims = ["a"] }));

        Assert.Equal("a", Assert.IsType<PlanStep.Delete>(Step(next)).Server.Id);
    }

    [Fact]
    public void Should_report_a_stuck_server_at_the_end_of_the_round()
    {
        var delete = Step(Begin(Start, Server("a", "1") with { Status = ServerStatus.Shutoff }));

        var output = Assert.Single(_converger.OnStepEnded(delete, new CloudAnswer(CloudOutcome.Refused, "forbidden")));

        Assert.Equal("forbidden (delete a: its state is Shutoff)", Assert.Single(Assert.IsType<ConvergerOutput.Settle>(output).Errors));
    }

    [Theory]
    [InlineData(false, ConvergerPhase.Idle)]
    [InlineData(true, ConvergerPhase.Settling)]
    internal void A_converged_empty_group_is_written_only_to_clear_an_error(bool hasErrors, ConvergerPhase expected)
    {
        _goal = _goal with { Desired = 0, IsDirty = false, HasErrors = hasErrors };
        Begin(Start);
        Assert.Equal(expected, _converger.Phase);
    }

    private static CloudServer Server(string id, string token) => new(id, ServerStatus.Active, token, Start, 1);

    private static PlanStep Step(IReadOnlyList<ConvergerOutput> outputs) => Assert.IsType<ConvergerOutput.Execute>(Assert.Single(outputs)).Step;

    private static TimeSpan Pause(IReadOnlyList<ConvergerOutput> outputs) => Assert.IsType<ConvergerOutput.StartTimer>(Assert.Single(outputs)).Delay;

    private IReadOnlyList<ConvergerOutput> Begin(long nowMs, params CloudServer[] servers)
    {
        _converger.Wake();
        _converger.OnRecord(new RecordReply(RecordOutcome.Done, 1, _goal));
        _converger.OnFenced(CloudAnswer.Done);
        return _converger.OnGathered(new CloudListing(servers), nowMs);
    }

    /// <summary>Answers the converger's read and listing, acknowledges its report, and returns its next outputs.</summary>
    private IReadOnlyList<ConvergerOutput> Next(IReadOnlyList<ConvergerOutput> outputs, long nowMs, params CloudServer[] servers)
    {
        Assert.IsType<ConvergerOutput.Read>(Assert.Single(outputs));
        _converger.OnRecord(new RecordReply(RecordOutcome.Done, 1, _goal));
        var next = _converger.OnGathered(new CloudListing(servers), nowMs);
        return next is [ConvergerOutput.Settle { IsConverged: false }] ? _converger.OnRecord(new RecordReply(RecordOutcome.Done, 1, _goal)) : next;
    }
}
