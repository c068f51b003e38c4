using ActorDist.Autoscale.Cloud;
using ActorDist.Autoscale.Convergence.Planning;
using ActorDist.Autoscale.Convergence.Running;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Monitoring;
using ActorDist.Cluster.Health;
using Xunit;

namespace ActorDist.Autoscale.Tests.Groups;

public sealed class GroupSizeTests
{
    [Fact]
    public void The_displayed_surplus_equals_the_protected_servers_that_the_planner_cannot_delete()
    {
        var limits = new PlanLimits(MaxCreates: 10, MaxDeletes: 10, BuildTimeout: TimeSpan.FromHours(1));
        var spent = new HashSet<string>(StringComparer.Ordinal);
        foreach (var status in Enum.GetValues<ServerStatus>())
        {
            for (var desired = 0; desired <= 3; desired++)
            {
                CloudServer[] servers = [Server("a", status), Server("b", ServerStatus.Active), Server("c", ServerStatus.Active)];
                var group = GroupOf(desired, servers, protectedIds: ["a", "b"]);

                var plan = Planner.Plan(RegisterGroupRecords.GoalOf(group), servers, spent, nowMs: 1, limits);

                Assert.Equal((status, desired, plan.Short), (status, desired, GroupSize.ProtectedSurplus(group)));
            }
        }
    }

    [Theory]
    [InlineData(0, GroupStatus.Active, "acme/web: 1 surplus server is protected from deletion.")]
    [InlineData(1, GroupStatus.Active, null)]
    [InlineData(0, GroupStatus.Deleting, null)]
    public void The_doctor_warns_of_a_protected_surplus(int desired, GroupStatus status, string? warning)
    {
        var group = GroupOf(desired, [Server("a", ServerStatus.Active)], protectedIds: ["a"]) with { Status = status };

        var finding = GroupTotals.None.Add("acme/1", group).Finding(hasCloud: true);

        Assert.Equal(warning is null ? HealthStatus.Ok : HealthStatus.Warning, finding.Status);
        Assert.EndsWith(warning ?? "are active.", finding.Message, StringComparison.Ordinal);
    }

    private static CloudServer Server(string id, ServerStatus status) => new(id, status, id, CreatedMs: 1, LaunchVersion: 1);

    private static GroupState GroupOf(int desired, CloudServer[] servers, string[] protectedIds)
    {
        var recorded = servers.Select(server => new GroupServer(server.Id, 1, RegisterGroupRecords.PhaseOf(server), 1)
        {
            IsProtected = protectedIds.Contains(server.Id, StringComparer.Ordinal),
        });
        var configuration = new GroupConfiguration("web", 0, 0, 10, DeletionOrder.OldestFirst, []);
        return new GroupState(configuration, "{}"u8.ToArray(), default) { Desired = desired, Servers = ServerSet.Of(recorded) };
    }
}
