using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Requests;
using ActorDist.Lab.Traffic;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;
using Xunit;

namespace ActorDist.Lab.Tests.Processes;

public sealed class TrafficSpec
{
    private static readonly DateTimeOffset Start = DateTimeOffset.UnixEpoch;

    [Fact]
    public async Task The_audit_detects_every_mix_of_lost_repeated_and_late_requests()
    {
        // Each of six requests is applied once, never, twice, or once more during the next request.
        for (var faults = 0; faults < 1 << 12; faults++)
        {
            var (groups, audit, size, late) = (new TrafficGroups("run"), new ScalingAudit(), 0, 0);
            groups.Add("t/a");
            for (var turn = 0; turn < 7; turn++)
            {
                var (request, fault) = (groups.Next(TimeSpan.Zero)!, (faults >> (2 * turn)) & 3);
                audit.Sent(request);
                size = Math.Max(0, Math.Max(0, size + late) + (request.Change * (fault == 1 ? 0 : fault == 2 ? 2 : 1)));
                late = fault == 3 ? request.Change : 0;
                audit.Ended(request, OperationOutcome.Ok);
                await audit.ReadAsync(request.GroupId, () => Task.FromResult(size));
                groups.Release(request);
            }

            Assert.Equal((faults, faults == 0 ? Verdict.Held : Verdict.Violated), (faults, audit.Result().Judgement.Verdict));
        }
    }

    [Fact]
    public void A_bypassed_request_is_counted_and_stays_listed_after_many_others()
    {
        var meter = new TrafficMeter();
        for (var number = 0; number < 100; number++)
        {
            var request = new ScalingRequest($"r{number}", "t/a", 1);
            var reply = new SubmitReply(SubmitOutcome.Executed, request, null) { BypassedOwner = number == 0 };
            meter.Sent(request, Start);
            meter.Attempted(request.RequestId, "n1", reply, Start, Start);
        }

        var status = meter.Status("running", Start, rate: 1, judged: null);

        Assert.EndsWith(" 1 bypassed an unavailable owner.", status.Audit.Sentence, StringComparison.Ordinal);
        Assert.Equal("r0", Assert.Single(status.Requests, request => request.BypassedOwner).Id);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_final_verdict_says_if_no_request_was_retried(bool isRetried)
    {
        var meter = new TrafficMeter();
        var request = new ScalingRequest("r1", "t/a", 1);
        meter.Sent(request, Start);
        if (isRetried)
            meter.Attempted("r1", "n1", new SubmitReply(SubmitOutcome.Unknown, null, "timeout"), Start, Start);
        meter.Attempted("r1", "n2", new SubmitReply(SubmitOutcome.Executed, request, null), Start, Start);
        meter.Seconds.End(Start);

        var audit = meter.Status("ended", Start, rate: 1, ("held", "All is well.")).Audit;

        Assert.Equal(!isRetried, audit.Sentence.Contains("No request needed a retry", StringComparison.Ordinal));
    }

    [Fact]
    public void Open_requests_are_bounded_and_never_share_a_group()
    {
        var groups = new TrafficGroups("run");
        groups.Add("t/a");
        groups.Add("t/b");
        groups.Release(groups.Next(TimeSpan.Zero)!);
        var open = Enumerable.Range(0, 1000).Select(_ => groups.Next(TimeSpan.Zero)?.GroupId).OfType<string>();

        Assert.Equal("t/b t/a", string.Join(' ', open));
        Assert.Equal(2, groups.Usable(TimeSpan.FromSeconds(0.5)));
        Assert.Equal(0, groups.Usable(TimeSpan.FromSeconds(2)));
    }

    [Fact]
    public void A_group_never_needs_more_servers_than_were_reserved_for_it()
    {
        var groups = new TrafficGroups("run");
        groups.Add("t/a");
        var size = 0;
        for (var turn = 0; turn < 20; turn++)
        {
            var request = groups.Next(TimeSpan.Zero)!;
            size += request.Change;
            Assert.InRange(size, 1, TrafficGroups.MaxSize);
            groups.Release(request);
        }
    }

    [Theory]
    [InlineData(0, "held", 0, 0)]
    [InlineData(2, "violated", 1, 0)]
    [InlineData(-2, "violated", 0, 1)]
    public void A_retried_removal_is_timed_from_its_first_attempt_and_audited_by_its_sign(int surplus, string verdict, int lost, int twice)
    {
        var (meter, request) = (new TrafficMeter(), new ScalingRequest("id", "acme/web", -2));
        meter.Sent(request, Start);
        meter.Attempted("id", "n1", new SubmitReply(SubmitOutcome.Unknown), Start, Start.AddSeconds(0.5));
        meter.Seconds.End(Start);
        meter.Attempted("id", "n2", new SubmitReply(SubmitOutcome.Executed, request, "n3"), Start.AddSeconds(1), Start.AddSeconds(1.5));
        meter.Checked(request, surplus);
        meter.Seconds.End(Start);

        var status = meter.Status("running", Start, 1, judged: null);
        Assert.Equal([new TrafficSample(Start, 1, 0, 1, 1, null, null), new TrafficSample(Start, 0, 1, 0, 0, 1500, 1500)], status.Samples);
        Assert.Equal((verdict, lost, twice), (status.Audit.Verdict, status.Audit.Lost, status.Audit.Repeated));
    }

    [Fact]
    public void A_run_that_ends_before_its_audit_is_unknown()
    {
        using var folder = new TemporaryDirectory();
        var home = new ClusterHome(folder["."]);
        using (TrafficFiles.Claim(home))
        {
            TrafficFiles.Write(home, new TrafficMeter().Status("running", Start, 1, ("held", "So far.")));
            Assert.True(TrafficFiles.Read(home) is { State: "running", Audit.Verdict: "held" });
        }

        Assert.True(TrafficFiles.Read(home) is { State: "ended", Audit.Verdict: "unknown" });
    }
}
