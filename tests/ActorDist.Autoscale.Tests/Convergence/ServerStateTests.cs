using ActorDist.Autoscale.Cloud;
using ActorDist.Autoscale.Convergence.Planning;
using ActorDist.Autoscale.Convergence.Running;
using ActorDist.Autoscale.Groups;
using Xunit;

namespace ActorDist.Autoscale.Tests.Convergence;

public sealed class ServerStateTests
{
    [Fact]
    public void Only_a_running_server_is_active() => Assert.Equal(
        [ServerStatus.Active, ServerStatus.VerifyResize],
        Enum.GetValues<ServerStatus>().Where(status => RegisterGroupRecords.PhaseOf(Server(status)) is ServerPhase.Active));

    [Fact]
    public void A_stopped_server_is_kept_while_it_is_protected_and_its_group_exists()
    {
        var goal = new ConvergenceGoal(1, Version: 1, IsDirty: true) { Protected = ["a"] };

        Assert.True(Plan(goal).IsConverged);
        Assert.Equal(ServerPhase.Pending, RegisterGroupRecords.PhaseOf(Server(ServerStatus.Shutoff)));
        Assert.IsType<PlanStep.Delete>(Assert.Single(Plan(goal with { Protected = [] }).Steps));
        Assert.Single(Plan(goal with { Desired = 0, IsDeleting = true }).NewVictims);

        static ConvergencePlan Plan(ConvergenceGoal goal) => Planner.Plan(
            goal, [Server(ServerStatus.Shutoff)], new HashSet<string>(StringComparer.Ordinal), 0, new(10, 10, TimeSpan.FromHours(1)));
    }

    private static CloudServer Server(ServerStatus status) => new("a", status, "1-1-0", 0, 1);
}
