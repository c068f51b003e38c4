using ActorDist.Autoscale.Cloud;
using ActorDist.Autoscale.Convergence.Converging;
using ActorDist.Autoscale.Convergence.Planning;
using Xunit;

namespace ActorDist.Autoscale.Tests.Convergence;

public sealed class CrashLoopTests
{
    private const int UsualCreates = 10;

    private static readonly TimeSpan Poll = TimeSpan.FromSeconds(1);

    private readonly BuildBackoff _builds =
        new(new ConvergerLimits(new PlanLimits(UsualCreates, 10, TimeSpan.FromHours(1)), 5, Poll, Poll, 10 * Poll, 10));

    private readonly Dictionary<string, CloudServer> _servers = new(StringComparer.Ordinal);
    private ConvergenceGoal _goal = new(1, Version: 1, IsDirty: true) { LaunchVersion = 1 };
    private long _nowMs;

    [Fact]
    public void A_crash_loop_slows_creations_and_is_reported_until_a_replacement_survives_a_minute()
    {
        LiveAndDie("a", seconds: 5);
        LiveAndDie("b", seconds: 5);
        Assert.Equal(0, _builds.MaxCreates(_nowMs));

        Start("c");
        ListAfter(seconds: 59);
        _builds.Converged();
        Assert.Equal("Servers fail after starting: exit code 1", Assert.Single(_builds.Errors));

        ListAfter(seconds: 1);
        AssertHealthy();
    }

    [Fact]
    public void Servers_that_ran_side_by_side_count_as_one_failure()
    {
        Start("a");
        LiveAndDie("b", seconds: 5);
        Die("a", seconds: 5);

        AssertHealthy();
    }

    [Fact]
    public void Deaths_after_a_minute_are_no_crash_loop()
    {
        LiveAndDie("a", seconds: 61);
        LiveAndDie("b", seconds: 61);

        AssertHealthy();
    }

    [Fact]
    public void Servers_that_fail_during_their_deletion_are_no_crash_loop()
    {
        _goal = _goal with { Victims = ["a", "b"] };
        LiveAndDie("a", seconds: 5);
        LiveAndDie("b", seconds: 5);

        AssertHealthy();
    }

    private void AssertHealthy()
    {
        Assert.Empty(_builds.Errors);
        Assert.Equal(UsualCreates, _builds.MaxCreates(_nowMs));
    }

    private void LiveAndDie(string id, int seconds)
    {
        Start(id);
        Die(id, seconds);
    }

    private void Start(string id)
    {
        _builds.Created(id, _nowMs);
        _servers[id] = new CloudServer(id, ServerStatus.Active, id, _nowMs, LaunchVersion: 1);
        ListAfter(seconds: 1);
        _builds.Converged();
    }

    private void Die(string id, int seconds)
    {
        _servers[id] = _servers[id] with { Status = ServerStatus.Error, Fault = "exit code 1" };
        ListAfter(seconds);
        _servers.Remove(id);
    }

    private void ListAfter(int seconds)
    {
        _nowMs += seconds * 1000;
        _builds.Observe([.. _servers.Values], ListingGap.None.Created, _goal, _nowMs);
    }
}
