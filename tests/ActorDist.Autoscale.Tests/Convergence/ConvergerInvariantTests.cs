using Xunit;

namespace ActorDist.Autoscale.Tests.Convergence;

/// <summary>
/// Checks the invariants of the converger and its planner in many short simulations of one group. Also checks that the simulation
/// detects surplus servers if the cloud lacks fencing and client tokens.
/// </summary>
public sealed class ConvergerInvariantTests
{
    private const int Seeds = 400;
    private const int Steps = 1300;

    [Fact]
    [FullTier]
    public void The_invariants_hold_with_late_lost_and_duplicated_calls()
    {
        var (lost, refused, crashes, created, drained) = (0, 0, 0, 0, 0);
        for (var seed = 0; seed < Seeds; seed++)
        {
            var world = new ConvergerWorld(seed);
            world.Run(Steps);
            Assert.True(world.Violation is null, $"seed {seed}: {world.Violation}");
            lost += world.LostReplies;
            refused += world.Refused;
            crashes += world.Crashes;
            created += world.Created;
            drained += world.Drained;
        }

        // A run in which nothing went wrong would prove nothing.
        Assert.True(lost > Seeds && refused > 0 && crashes > Seeds && created > Seeds && drained > Seeds / 4, $"{lost} lost, {refused} refused, {crashes} crashes, {created} created, {drained} drained");
    }

    [Fact]
    public void The_simulation_finds_a_violation_if_the_cloud_lacks_fencing_and_client_tokens()
    {
        var caught = Enumerable.Range(0, Seeds).Count(seed =>
        {
            var world = new ConvergerWorld(seed, isFenced: false, knowsTokens: false);
            world.Run(Steps);
            return world.Violation is not null;
        });

        Assert.True(caught > 0, "no seed finds a violation in a cloud that obeys everybody");
    }
}
