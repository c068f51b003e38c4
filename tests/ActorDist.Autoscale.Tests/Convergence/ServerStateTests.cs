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

    [Fact]
    public void A_protected_server_is_deleted_in_no_status_and_at_no_size()
    {
        foreach (var status in Enum.GetValues<ServerStatus>())
        {
            var plans = new[] { PlanLate(Protecting(desired: 0), Server(status)), PlanLate(Protecting(desired: 1), Server(status)) };
            var isDeleted = plans.Any(plan => plan.NewVictims.Count > 0 || plan.Steps.OfType<PlanStep.Delete>().Any());
            Assert.False(isDeleted, $"{status}");
        }
    }

    [Fact]
    public void A_protected_server_that_fails_is_detached_and_replaced_and_only_force_deletes_it()
    {
        var failed = Server(ServerStatus.Error);
        var attached = failed with { Nodes = [new BalancerNode("shop", 80, IsDraining: false, ChangedMs: 0, Connections: 0)] };
        var replacement = Server(ServerStatus.Active) with { Id = "b" };

        Assert.Equal("Detach Create", string.Join(' ', PlanLate(Protecting(1), attached).Steps.Select(step => step.GetType().Name)));
        Assert.True(PlanLate(Protecting(1), failed, replacement).IsConverged);
        Assert.IsType<PlanStep.Delete>(Assert.Single(PlanLate(Protecting(0) with { IsDeleting = true }, failed).Steps));
    }

    private static ConvergenceGoal Protecting(int desired) => new(desired, Version: 1, IsDirty: true) { Protected = ["a"] };

    /// <summary>Plans after the build timeout.</summary>
    private static ConvergencePlan PlanLate(ConvergenceGoal goal, params CloudServer[] servers) => Planner.Plan(
        goal, servers, new HashSet<string>(StringComparer.Ordinal), TimeSpan.MillisecondsPerDay, new(10, 10, TimeSpan.FromHours(1)));

    private static CloudServer Server(ServerStatus status) => new("a", status, "1-1-0", 0, 1);
}
