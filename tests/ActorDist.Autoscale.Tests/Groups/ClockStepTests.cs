using ActorDist.Autoscale.Convergence.Converging;
using ActorDist.Autoscale.Convergence.Planning;
using ActorDist.Autoscale.Convergence.Running;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Groups.Schedules;
using ActorDist.Autoscale.Requests.Expiry;
using ActorDist.Autoscale.Requests.Records;
using ActorDist.Autoscale.Tests.Requests;
using Akka.Event;
using Xunit;

namespace ActorDist.Autoscale.Tests.Groups;

public sealed class ClockStepTests
{
    private const long Hour = TimeSpan.MillisecondsPerHour;

    [Fact]
    public void A_cooldown_has_its_normal_length_after_the_clock_is_corrected()
    {
        var register = GroupRegister.With(GroupRegister.Configuration(cooldown: 1), new Adjustment.Change(1));
        register.Execute();
        register.NowMs -= 24 * Hour;
        Assert.Equal(GroupOutcome.Done, register.Execute().Outcome);
        register.NowMs += 999;
        Assert.Equal(GroupOutcome.CooldownNotMet, register.Execute().Outcome);
        register.NowMs++;
        Assert.Equal(GroupOutcome.Done, register.Execute().Outcome);
    }

    /// <summary>An hourly policy adds one server, and may fire 30 minutes late. It is created at the first of the hours.</summary>
    [Theory]
    [InlineData(new[] { 0, 1, 5, 1, 2, 2, 3, 4, 5, 6 }, new[] { 0, 1, 2, 2, 3, 3, 4, 5, 5, 6 })]
    [InlineData(new[] { 0, 1, 2, 3, 1, 2, 3, 4 }, new[] { 0, 1, 2, 3, 3, 3, 3, 4 })]
    [InlineData(new[] { 0, 24, 48, 1, 25, 24 }, new[] { 0, 1, 2, 3, 4, 4 })]
    [InlineData(new[] { 24, 0, 1, 2 }, new[] { 0, 0, 1, 2 })]
    [InlineData(new[] { 24, 25, 0, 1, 2, 24, 25, 26 }, new[] { 0, 1, 1, 2, 3, 4, 4, 5 })]
    [InlineData(new[] { 0, 1, 0, 1, 2 }, new[] { 0, 1, 1, 1, 2 }, 1)]
    [InlineData(new[] { 0, 1, 24, 1, 2, 24, 25 }, new[] { 0, 1, 2, 2, 3, 3, 4 }, 24)]
    [InlineData(new[] { 24, 0, 1, 2 }, new[] { 0, 0, 1, 2 }, 24)]
    public void A_schedule_fires_each_run_once_however_the_clock_steps(int[] hours, int[] sizes, int editedAt = -1)
    {
        var (cluster, window) = (new ModelCluster(1), TimeSpan.FromMinutes(30));
        var limits = new ConvergerLimits(new PlanLimits(1, 1, window), 1, window, window, window, 1);
        var group = RequestModelTests.Create(cluster, "acme", "web");
        var hourly = new PolicyDraft("hourly", 0, PolicyType.Schedule, new Adjustment.Change(1), new PolicySchedule(null, "0 * * * *"));
        cluster.Run(() => At(hours[0]).Groups.DecideAsync(group, key: null, stamp => new GroupCommand.AddPolicies(stamp, [hourly])));
        IReadOnlyList<GroupSchedule> schedules = [.. GroupSchedule.Of(Read())];

        Assert.Equal(sizes, Array.ConvertAll(hours, hour =>
        {
            var node = At(hour);
            var parts = new ConvergenceParts(GroupRecords.On(node, node), null!, new(1, limits, window, window, window), node);
            var nowMs = node.GetUtcNow().ToUnixTimeMilliseconds();
            if (ScheduleClock.NextWork(schedules, nowMs, Hour / 2) <= nowMs)
                schedules = cluster.Run(() => ScheduleRunner.CatchUpAsync(group, parts, NoLogger.Instance, TestContext.Current.CancellationToken))!;
            Assert.True(ScheduleClock.NextWork(schedules, nowMs, Hour / 2) > nowMs);
            if (hour == editedAt && Read().Policies[0] is { Draft.Name: "hourly", Id: var id })
            {
                var renamed = hourly with { Name = "renamed" };
                cluster.Run(() => node.Groups.DecideAsync(group, key: null, stamp => new GroupCommand.PutPolicy(stamp, id, renamed)));
                schedules = [.. GroupSchedule.Of(Read())];
            }

            return Read().Desired;
        }));

        ModelCluster.Node At(int hour) => new(cluster) { SkewMs = hour * Hour };

        GroupState Read() => cluster.Run(() => At(0).Groups.ReadAsync(group))!;
    }

    [Fact]
    public void A_schedule_resumes_after_the_clock_was_ahead_for_days()
    {
        var register = GroupRegister.With(GroupRegister.Configuration());
        var hourly = new PolicyDraft("hourly", 0, PolicyType.Schedule, new Adjustment.Change(1), new PolicySchedule(null, "0 * * * *"));
        register.Do(stamp => new GroupCommand.AddPolicies(stamp, [hourly]));
        var policy = register.Group.Policies[0];

        // The clock jumps ahead. Three days later, a write drops the group's expired records.
        register.NowMs += 1000 * Hour;
        register.Do(stamp => new GroupCommand.FireSchedule(stamp, policy.Id, policy.Version, stamp.NowMs) { SkipNote = "too late" });
        register.NowMs += 72 * Hour;
        register.Do(stamp => new GroupCommand.Scale(stamp, 1));

        register.NowMs -= 1000 * Hour;
        var due = Assert.Single(ScheduleClock.Due(GroupSchedule.Of(register.Group), register.NowMs, Hour));
        Assert.Equal(GroupOutcome.Done, Fire(due.AtMs));
        Assert.Equal(GroupOutcome.AlreadyFired, Fire(due.AtMs));

        // The skipped runs of a deleted policy still expire.
        register.NowMs += 1000 * Hour;
        register.Do(stamp => new GroupCommand.DeletePolicy(stamp, policy.Id));
        Assert.Empty(register.Group.Keys.Keys);

        GroupOutcome Fire(long atMs) => register.Do(stamp => new GroupCommand.FireSchedule(stamp, policy.Id, policy.Version, atMs)).Outcome;
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_forward_clock_step_does_not_expire_a_request_early(bool isClaim)
    {
        var target = new RequestTarget(new ScalingEffect("order", "web", 1), "acme/web", 1000 * Hour);
        var record = RequestRecord.Of("order", effect: null, isClaim ? new RequestClaim(target, 1, 1).Encode() : target.Encode());
        var stepped = new RequestAge(TimeSpan.FromDays(1), TimeSpan.FromHours(1), Period: 100, NowMs: 9000 * Hour);
        Assert.False(stepped.IsExpired(record));

        record = RequestRecord.Of("order", effect: null, stepped.Stamp(record));

        Assert.Null((stepped with { Period = 101 }).Stamp(record));
        Assert.False((stepped with { Period = 124 }).IsExpired(record));
        Assert.True((stepped with { Period = 125 }).IsExpired(record));
    }
}
