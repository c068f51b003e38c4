using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Groups.Schedules;
using CsCheck;
using Xunit;

namespace ActorDist.Autoscale.Tests.Groups;

/// <summary>The sizes that an operator expects from target tracking and schedules.</summary>
public sealed class PolicyDecisionTests
{
    /// <summary>The target is 50. The same metric arrives three times while no server changes.</summary>
    [Theory]
    [InlineData(2, 2, 100, 4)]
    [InlineData(8, 8, 25, 4)]
    [InlineData(8, 2, 100, 8)]
    [InlineData(8, 2, 50, 8)]
    [InlineData(2, 8, 25, 2)]
    [InlineData(0, 0, 5000, 1)]
    [InlineData(0, 0, 0, 0)]
    [InlineData(3, 0, 0, 3)]
    [InlineData(25, 25, 56, 28)]
    [InlineData(10, 10, 55, 10)]
    [InlineData(4, 4, -1e300, 0)]
    public void Target_tracking_scales_from_the_number_of_serving_servers(int desired, int serving, double metric, int expected)
    {
        var register = GroupRegister.With(GroupRegister.Configuration(max: 100), new Adjustment.TargetTracking(50, 0.1, ScaleIn: true));
        if (desired > 0)
            register.Do(stamp => new GroupCommand.Scale(stamp, desired));
        register.Report(serving);

        for (var i = 0; i < 3; i++)
            Assert.Equal(expected, register.Execute(metric: metric).Desired);
    }

    [Fact]
    public void An_outage_does_not_change_the_result_of_schedules() =>
        Gen.Select(Gen.Int[1, 100].ArrayUnique[1, 5], Gen.Int[0, 30], Gen.Int[0, 120]).Sample((seconds, cooldown, outage) =>
        {
            var register = GroupRegister.With(GroupRegister.Configuration(max: 1000, cooldown: cooldown));
            var began = register.NowMs;
            register.Do(stamp => new GroupCommand.AddPolicies(stamp, [.. seconds.Select(second => At(began + (second * 1000), second))]));
            var (expected, last) = (0, -cooldown);
            foreach (var second in seconds.Order())
            {
                if (second - last >= cooldown)
                    (expected, last) = (expected + second, second);
                register.NowMs = began + (Math.Max(second, outage) * 1000);
                CatchUp(register);
            }

            Assert.Equal(expected, register.Group.Desired);
        });

    [Fact]
    public void A_run_that_is_stored_after_its_time_fires_once()
    {
        var register = GroupRegister.With(GroupRegister.Configuration());
        var late = At(register.NowMs - 5000, change: 1);
        register.Do(stamp => new GroupCommand.AddPolicies(stamp, [late]));
        Assert.Equal(1, CatchUp(register));

        var id = register.Group.Policies[0].Id;
        register.Do(stamp => new GroupCommand.PutPolicy(stamp with { NowMs = stamp.NowMs - 6000 }, id, late with { Name = "delayed" }));
        register.Do(stamp => new GroupCommand.PutPolicy(stamp, id, late with { Name = "retried" }));
        Assert.Equal(1, CatchUp(register));

        register.Do(stamp => new GroupCommand.PutPolicy(stamp, id, At(register.NowMs - 1000, change: 1)));
        Assert.Equal(2, CatchUp(register));
    }

    private static PolicyDraft At(long atMs, int change) =>
        new("at", 0, PolicyType.Schedule, new Adjustment.Change(change), new(atMs, null));

    private static int CatchUp(GroupRegister register)
    {
        foreach (var run in ScheduleClock.Due(GroupSchedule.Of(register.Group), register.NowMs, TimeSpan.MillisecondsPerHour))
            register.Do(stamp => new GroupCommand.FireSchedule(stamp, run.Schedule.PolicyId, run.Schedule.Version, run.AtMs));
        return register.Group.Desired;
    }
}
