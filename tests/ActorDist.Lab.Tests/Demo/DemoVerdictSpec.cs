using ActorDist.Harness.Clients;
using ActorDist.Harness.Requests;
using ActorDist.Lab.Demo;
using ActorDist.Verification.Judgements;
using Xunit;
using Verdict = ActorDist.Harness.Verdicts.Verdict;

namespace ActorDist.Lab.Tests.Demo;

public sealed class DemoVerdictSpec
{
    private static readonly ScalingRequest First = new("r1", "web", 2);
    private static readonly ScalingRequest Second = new("r2", "web", -1);
    private static readonly ScalingRequest Third = new("r3", "api", 4);

    private static readonly DemoEvidence Clean = new()
    {
        Requests = [First, Second, Third],
        Acknowledged = ["r1", "r2", "r3"],
        Audit = Audited(Judgement.Held("exactly-once", "", new HistorySize(3, 0))),
        Recorded = [First, Second, Third],
        Interrupted = 1,
        WrongAnswers = [],
        Repeated = 3,
        KillObserved = true,
        ShardsOfVictim = 2,
        AcknowledgedDuringOutage = 1,
        Takeover = TimeSpan.FromSeconds(9),
        Groups = [new GroupLedger(null, null, 5, 2)],
    };

    private static readonly Dictionary<string, DemoEvidence> ShowNothing = new(StringComparer.Ordinal)
    {
        ["interrupted no request"] = Clean with { Interrupted = 0 },
        ["2 requests have an unknown outcome"] = Clean with { Audit = Audited(Judgement.Held("exactly-once", "", new HistorySize(5, 2))) },
        ["killed process was not observed"] = Clean with { KillObserved = false },
        ["held no shard"] = Clean with { ShardsOfVictim = 0 },
        ["some shards did not answer"] = Clean with { Takeover = null },
        ["no request was answered"] = Clean with { AcknowledgedDuringOutage = 0 },
        ["repeated"] = Clean with { Repeated = 0 },
        ["not acknowledged despite retries: r2"] = Clean with { Acknowledged = ["r1", "r3"] },
        ["group-1: k2 was never"] = Clean with { Groups = [new GroupLedger(null, "group-1: k2 was never acknowledged", 5, 2)] },
        ["No request was acknowledged"] = Clean with { Audit = new ScalingAudit().Result() },
    };

    public static TheoryData<string> RunsThatShowNothing => [.. ShowNothing.Keys];

    [Fact]
    public void A_run_holds_if_every_acknowledged_request_is_recorded_once()
    {
        var verdict = DemoVerdict.Judge(Clean);

        Assert.Equal(Verdict.Held, verdict.Verdict);
        Assert.Null(verdict.Reason);
        Assert.Equal(0, verdict.Lost);
    }

    [Theory]
    [MemberData(nameof(RunsThatShowNothing))]
    public void A_run_with_missing_evidence_is_unknown(string reason)
    {
        var verdict = DemoVerdict.Judge(ShowNothing[reason]);

        Assert.Equal(Verdict.Unknown, verdict.Verdict);
        Assert.Contains(reason, verdict.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void An_unrequested_change_in_the_cloud_is_a_violation()
    {
        var verdict = DemoVerdict.Judge(Clean with { Groups = [Clean.Groups[0], new GroupLedger("group-2: two too many", null, 7, 0)] });

        Assert.Equal(Verdict.Violated, verdict.Verdict);
        Assert.Equal("group-2: two too many", verdict.Reason);
    }

    [Fact]
    public void Should_name_the_acknowledged_requests_that_no_survivor_holds()
    {
        var verdict = DemoVerdict.Judge(Clean with { Recorded = [First, Third] });

        Assert.Equal(Verdict.Violated, verdict.Verdict);
        Assert.Equal(1, verdict.Lost);
        Assert.Equal("acknowledged and lost: r2", verdict.Reason);
    }

    [Fact]
    public void An_unacknowledged_request_does_not_count_as_lost()
    {
        var verdict = DemoVerdict.Judge(Clean with
        {
            Acknowledged = ["r1"],
            Recorded = [First],
        });

        Assert.Equal(0, verdict.Lost);
        Assert.Equal(Verdict.Unknown, verdict.Verdict);
    }

    [Fact]
    public void Should_be_violated_by_a_wrong_size_although_every_record_is_right()
    {
        var audit = Audited(Judgement.Violated("exactly-once", "wrong-size", "web had size 2", [], new HistorySize(3, 0)));

        Assert.Equal(new DemoVerdict(Verdict.Violated, "web had size 2", 0), DemoVerdict.Judge(Clean with { Audit = audit }));
    }

    [Fact]
    public void Contradictory_answers_are_a_violation()
    {
        var verdict = DemoVerdict.Judge(Clean with { WrongAnswers = ["r1 with another body was not refused but answered Executed"] });

        Assert.Equal(Verdict.Violated, verdict.Verdict);
        Assert.Contains("r1 with another body", verdict.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void A_violation_takes_precedence_over_missing_evidence()
    {
        var verdict = DemoVerdict.Judge(Clean with { KillObserved = false, Takeover = null, Recorded = [First] });

        Assert.Equal(Verdict.Violated, verdict.Verdict);
    }

    private static AuditResult Audited(Judgement judgement) => new(judgement, 5, 5, 5, 0, 0);
}
