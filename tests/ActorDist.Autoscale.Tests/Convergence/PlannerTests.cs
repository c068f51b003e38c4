using ActorDist.Autoscale.Cloud;
using ActorDist.Autoscale.Convergence.Planning;
using ActorDist.Autoscale.Groups;
using CsCheck;
using Xunit;

namespace ActorDist.Autoscale.Tests.Convergence;

/// <summary>The rules for planning a convergence round, which follow those of Otter, Rackspace's autoscaler.</summary>
public sealed class PlannerTests
{
    private const long Now = 10_000_000;
    private static readonly PlanLimits Limits = new(10, 10, TimeSpan.FromHours(1));

    /// <summary>The cases are all statuses in Nova's API reference, with Nova's spelling, and some unknown ones.</summary>
    [Theory]
    [InlineData("ACTIVE", ServerDestiny.Available)]
    [InlineData("BUILD", ServerDestiny.WaitWithTimeout)]
    [InlineData("REBOOT", ServerDestiny.Wait)]
    [InlineData("HARD_REBOOT", ServerDestiny.Wait)]
    [InlineData("MIGRATING", ServerDestiny.Wait)]
    [InlineData("PASSWORD", ServerDestiny.Wait)]
    [InlineData("REBUILD", ServerDestiny.Wait)]
    [InlineData("RESIZE", ServerDestiny.Wait)]
    [InlineData("REVERT_RESIZE", ServerDestiny.Wait)]
    [InlineData("RESCUE", ServerDestiny.Avoid)]
    [InlineData("VERIFY_RESIZE", ServerDestiny.Avoid)]
    [InlineData("SUSPENDED", ServerDestiny.Avoid)]
    [InlineData("PAUSED", ServerDestiny.Avoid)]
    [InlineData("SHELVED", ServerDestiny.Avoid)]
    [InlineData("SHELVED_OFFLOADED", ServerDestiny.Avoid)]
    [InlineData("SHUTOFF", ServerDestiny.Delete)]
    [InlineData("ERROR", ServerDestiny.Delete)]
    [InlineData("DELETED", ServerDestiny.Gone)]
    [InlineData("SOFT_DELETED", ServerDestiny.Gone)]
    [InlineData("UNKNOWN", ServerDestiny.Ignore)]
    [InlineData("", ServerDestiny.Ignore)]
    [InlineData("1", ServerDestiny.Ignore)]
    [InlineData("ACTIVE, BUILD", ServerDestiny.Ignore)]
    internal void Each_server_status_maps_to_a_planner_action(string status, ServerDestiny destiny) =>
        Assert.Equal(destiny, ServerDestinies.Of(ServerStatuses.Parse(status)));

    /// <summary>A rebooting, paused or shelved server is not lost. A replacement would be surplus once it returns.</summary>
    [Theory]
    [InlineData(ServerStatus.Reboot)]
    [InlineData(ServerStatus.Paused)]
    [InlineData(ServerStatus.ShelvedOffloaded)]
    public void Should_not_replace_a_server_that_comes_back(ServerStatus status)
    {
        var plan = Plan(Goal(2), [Server("a", ServerStatus.Active, 1), Server("b", status, 2)]);
        Assert.Empty(plan.Steps);
        Assert.Empty(plan.NewVictims);
    }

    /// <summary>
    /// Scale-in deletes building servers first, then temporarily unavailable ones, then those in rescue, then the oldest active one.
    /// </summary>
    [Theory]
    [InlineData(5, "")]
    [InlineData(4, "build")]
    [InlineData(3, "build reboot")]
    [InlineData(2, "build reboot rescue")]
    [InlineData(1, "build reboot rescue old")]
    [InlineData(0, "build reboot rescue old new")]
    public void Scale_in_deletes_the_least_useful_servers_first(int desired, string victims)
    {
        CloudServer[] servers =
        [
            Server("new", ServerStatus.Active, 500), Server("old", ServerStatus.Active, 100), Server("rescue", ServerStatus.Rescue, 200),
            Server("reboot", ServerStatus.HardReboot, 300), Server("build", ServerStatus.Build, Now - 1),
        ];

        Assert.Equal(victims, string.Join(' ', Plan(Goal(desired), servers).NewVictims));
    }

    [Theory]
    [InlineData(DeletionOrder.OldestFirst, "a b")]
    [InlineData(DeletionOrder.NewestFirst, "c b")]
    [InlineData(DeletionOrder.OldestLaunchFirst, "c a")]
    public void Should_follow_the_order_of_deletion(DeletionOrder order, string victims)
    {
        CloudServer[] servers = [Server("a", ServerStatus.Active, 1, 2), Server("b", ServerStatus.Active, 2, 2), Server("c", ServerStatus.Active, 3, 1)];

        Assert.Equal(victims, string.Join(' ', Plan(Goal(1) with { Order = order }, servers).NewVictims));
    }

    [Fact]
    public void Protected_servers_are_kept_and_counted_as_surplus()
    {
        CloudServer[] servers = [Server("a", ServerStatus.Active, 1), Server("b", ServerStatus.Active, 2), Server("c", ServerStatus.Active, 3)];
        var goal = Goal(0) with { Protected = ["a", "c"] };

        var plan = Plan(goal, servers);

        Assert.Equal(["b"], plan.NewVictims);
        Assert.Equal(2, plan.Short);
        Assert.Equal(3, Plan(goal with { IsDeleting = true }, servers).NewVictims.Count);
    }

    /// <summary>A broken server is deleted before it is replaced, so the group never exceeds its desired size.</summary>
    [Fact]
    public void Should_replace_a_broken_server_only_when_it_is_gone()
    {
        CloudServer[] servers = [Server("a", ServerStatus.Active, 1), Server("b", ServerStatus.Error, 2)];

        var plan = Plan(Goal(2), servers);

        Assert.Equal("b", Assert.IsType<PlanStep.Delete>(Assert.Single(plan.Steps)).Server.Id);
        Assert.False(plan.IsConverged);
        Assert.IsType<PlanStep.Create>(Assert.Single(Plan(Goal(2), servers[..1]).Steps));
    }

    /// <summary>A server that exceeds the build timeout is deleted. A newer one is awaited.</summary>
    [Fact]
    public void Should_give_up_on_a_server_that_does_not_get_built()
    {
        CloudServer[] servers = [Server("a", ServerStatus.Build, Now - (long)Limits.BuildTimeout.TotalMilliseconds)];

        Assert.IsType<PlanStep.Delete>(Assert.Single(Plan(Goal(1), servers).Steps));
        Assert.Equal(1, Plan(Goal(1), [Server("a", ServerStatus.Build, Now)]).Waiting);
    }

    [Fact]
    public void A_new_server_gets_the_first_token_that_is_neither_listed_nor_spent()
    {
        CloudServer[] servers = [Server("a", ServerStatus.Active, 1) with { Token = "7-1-0" }, Server("c", ServerStatus.Active, 1) with { Token = "7-1-2" }];

        var tokens = Plan(Goal(4), servers).Steps.Cast<PlanStep.Create>().Select(step => step.Order.Token);
        var others = Planner.Plan(Goal(4), servers, new HashSet<string>(StringComparer.Ordinal) { "7-1-1" }, Now, Limits).Steps.Cast<PlanStep.Create>()
            .Select(step => step.Order.Token);

        Assert.Equal("7-1-1 7-1-3", string.Join(' ', tokens));
        Assert.Equal("7-1-3 7-1-4", string.Join(' ', others));
    }

    [Fact]
    public void Only_the_servers_recorded_for_deletion_are_deleted()
    {
        CloudServer[] servers = [Server("a", ServerStatus.Active, 1), Server("b", ServerStatus.Active, 2), Server("c", ServerStatus.Active, 3)];

        var plan = Plan(Goal(2) with { Victims = ["c", "gone"] }, servers);

        Assert.Empty(plan.NewVictims);
        Assert.Equal("c", Assert.IsType<PlanStep.Delete>(Assert.Single(plan.Steps)).Server.Id);
    }

    [Fact]
    public void Should_take_disowned_servers_out_and_replace_them()
    {
        CloudServer[] servers = [Server("a", ServerStatus.Active, 1)];

        Assert.IsType<PlanStep.Disown>(Assert.Single(Plan(Goal(1) with { Disowned = ["a"] }, servers).Steps));
        Assert.IsType<PlanStep.Create>(Assert.Single(Plan(Goal(1) with { Disowned = ["a"] }, []).Steps));
    }

    [Fact]
    public void A_round_creates_no_more_servers_than_its_limit()
    {
        var plan = Plan(Goal(1000), []);

        Assert.Equal(Limits.MaxCreates, plan.Steps.Count);
        Assert.Equal(990, plan.Postponed);
    }

    /// <summary>
    /// Draining first stops new connections. Once the open ones end or time out, the server is detached, and then deleted.
    /// </summary>
    [Theory]
    [InlineData(false, 3, 0, "drain", 1)]
    [InlineData(true, 3, 29, "", 1)]
    [InlineData(true, 3, 30, "detach", 0)]
    [InlineData(true, 0, 0, "detach", 0)]
    public void A_server_is_drained_before_it_is_deleted(bool isDraining, int connections, int secondsAgo, string step, int waiting)
    {
        var server = Server("a", ServerStatus.Active, 1) with
        {
            Balancing = OneBalancer,
            Nodes = [new BalancerNode("lb", 80, isDraining, Now - secondsAgo * 1000, connections)],
        };
        var goal = Goal(0) with { Victims = ["a"] };

        var plan = Plan(goal, [server]);

        Assert.Equal(step, string.Join(' ', plan.Steps.Select(Word)));
        Assert.Equal(waiting, plan.Waiting);
        Assert.Equal("delete", string.Join(' ', Plan(goal, [server with { Nodes = [] }]).Steps.Select(Word)));
    }

    /// <summary>A server is detached at once if it is broken, has vanished, or has a draining time of 0.</summary>
    [Theory]
    [InlineData(ServerStatus.Error, 30)]
    [InlineData(ServerStatus.Deleted, 30)]
    [InlineData(ServerStatus.Active, 0)]
    public void A_server_that_cannot_drain_is_detached_at_once(ServerStatus status, int drainingSeconds)
    {
        var server = Server("a", status, 1) with
        {
            Balancing = OneBalancer with { DrainingSeconds = drainingSeconds },
            Nodes = [new BalancerNode("lb", 80, IsDraining: false, Now, 3)],
        };

        Assert.Equal("detach", string.Join(' ', Plan(Goal(0) with { Victims = ["a"] }, [server]).Steps.Select(Word)));
    }

    /// <summary>
    /// A load balancer node that was removed, drained or moved to another port is restored. A building server has no node yet.
    /// </summary>
    [Fact]
    public void A_missing_or_changed_load_balancer_node_is_restored()
    {
        var server = Server("a", ServerStatus.Active, 1) with { Balancing = OneBalancer };
        BalancerNode Node(int port, bool isDraining) => new("lb", port, isDraining, Now, 0);

        Assert.Equal("attach", string.Join(' ', Plan(Goal(1), [server]).Steps.Select(Word)));
        Assert.Equal("attach", string.Join(' ', Plan(Goal(1), [server with { Nodes = [Node(80, true)] }]).Steps.Select(Word)));
        Assert.Equal("attach", string.Join(' ', Plan(Goal(1), [server with { Nodes = [Node(81, false)] }]).Steps.Select(Word)));
        Assert.True(Plan(Goal(1), [server with { Nodes = [Node(80, false), new BalancerNode("of somebody", 1, false, Now, 0)] }]).IsConverged);
        Assert.Empty(Plan(Goal(1), [server with { Status = ServerStatus.Build, CreatedMs = Now }]).Steps);
    }

    /// <summary>Draining can take an hour, so it must not delay the creation of other servers.</summary>
    [Fact]
    public void New_servers_are_created_while_others_drain()
    {
        var draining = Server("a", ServerStatus.Active, 1) with
        {
            Balancing = OneBalancer,
            Nodes = [new BalancerNode("lb", 80, IsDraining: true, Now, 3)],
        };

        Assert.Equal("create", string.Join(' ', Plan(Goal(1) with { Victims = ["a"] }, [draining]).Steps.Select(Word)));
    }

    [Theory]
    [InlineData("3")]
    [InlineData("3 30 lb-1:80 7:65535")]
    public void A_server_label_survives_parsing_and_formatting(string label) => Assert.Equal(label, ServerLabel.Parse(label).ToString());

    [Theory]
    [InlineData("", 0)]
    [InlineData("web", 0)]
    [InlineData("3 x lb:80", 3)]
    [InlineData("3 30 lb", 3)]
    [InlineData("3 30 lb:x", 3)]
    public void A_malformed_label_yields_no_load_balancer(string label, long version)
    {
        var read = ServerLabel.Parse(label);
        Assert.Equal((version, 0), (read.LaunchVersion, read.Balancing.Balancers.Count));
    }

    /// <summary>From any starting state, repeated plans reach the desired size within a few rounds.</summary>
    [Fact]
    public void Repeated_planning_converges_to_the_desired_size() =>
        Gen.Select(
            Gen.Int[0, 40],
            Gen.Select(Gen.Enum<ServerStatus>(), Gen.Long[0, 2 * Now], Gen.Bool, Gen.Bool).Array[0, 60],
            Gen.Enum<DeletionOrder>()).Sample((desired, made, order) =>
        {
            var servers = made.Select((server, i) => Server($"s{i}", server.Item1, Math.Min(server.Item2, Now))).ToList();
            var goal = Goal(desired) with
            {
                Order = order,
                Victims = [.. made.Index().Where(server => server.Item.Item3).Select(server => $"s{server.Index}")],
            };
            var spent = new HashSet<string>(StringComparer.Ordinal);
            var deletedHealthy = 0;
            var healthy = servers.Count(server => Counts(server) && !goal.Victims.Contains(server.Id));
            for (var round = 0; round < 40; round++)
            {
                var plan = Planner.Plan(goal, servers, spent, Now, Limits);
                if (plan is { IsConverged: true } or { Steps.Count: 0, NewVictims.Count: 0, Postponed: 0 })
                {
                    Assert.Equal(Math.Max(0, healthy - desired), deletedHealthy);
                    Assert.Equal(desired, servers.Count(Counts));
                    return;
                }

                if (plan.NewVictims.Count > 0)
                {
                    deletedHealthy += plan.NewVictims.Count;
                    goal = goal with { Victims = goal.Victims.Union(plan.NewVictims) };
                    continue;
                }

                foreach (var step in plan.Steps)
                {
                    if (step is PlanStep.Delete delete)
                    {
                        Assert.True(servers.Remove(delete.Server));
                    }
                    else if (step is PlanStep.Create create)
                    {
                        servers.Add(Server($"n{servers.Count}-{create.Order.Token}", ServerStatus.Active, Now) with { Token = create.Order.Token });
                    }
                }

                Assert.True(servers.Count(server => ServerDestinies.Of(server.Status) is not (ServerDestiny.Ignore or ServerDestiny.Gone))
                    <= Math.Max(desired, made.Length));
            }

            Assert.Fail("the plans do not end");
        });

    [Theory]
    [InlineData(DeletionOrder.OldestFirst)]
    [InlineData(DeletionOrder.NewestFirst)]
    [InlineData(DeletionOrder.OldestLaunchFirst)]
    public void Should_remove_servers_that_the_load_balancer_refused_before_one_that_serves(DeletionOrder order)
    {
        BalancerNode[] attached = [new("lb", 80, IsDraining: false, ChangedMs: 0, Connections: 1)];
        var servers = Enumerable.Range(1, 4).Select(i =>
            Server($"s{i}", ServerStatus.Active, createdMs: i, launch: i)
                with
            { Balancing = OneBalancer, Nodes = i is 1 or 4 ? attached : [] });

        Assert.Equal("s2 s3", string.Join(' ', Plan(Goal(2) with { Order = order }, [.. servers]).NewVictims.Order(StringComparer.Ordinal)));
    }

    private static bool Counts(CloudServer server) => ServerDestinies.Of(server.Status) switch
    {
        ServerDestiny.Available or ServerDestiny.Wait or ServerDestiny.Avoid => true,
        ServerDestiny.WaitWithTimeout => Now - server.CreatedMs < Limits.BuildTimeout.TotalMilliseconds,
        _ => false,
    };

    private static ConvergencePlan Plan(ConvergenceGoal goal, IReadOnlyList<CloudServer> servers) =>
        Planner.Plan(goal, servers, new HashSet<string>(StringComparer.Ordinal), Now, Limits);

    private static LoadBalancing OneBalancer => new([new LoadBalancer("lb", 80)], 30);

    private static string Word(PlanStep step) => step.GetType().Name.ToLowerInvariant();

    private static ConvergenceGoal Goal(int desired) => new(desired, Version: 7, IsDirty: true) { LaunchVersion = 1 };

    private static CloudServer Server(string id, ServerStatus status, long createdMs, long launch = 1) => new(id, status, $"0-0-{id}", createdMs, launch);
}
