using ActorDist.NodeVerification.Workloads.Groups;
using Xunit;
using static ActorDist.Lab.Tests.Soak.GroupModelTests;
using static ActorDist.NodeVerification.Workloads.Groups.GroupOperation;

namespace ActorDist.Lab.Tests.Soak;

/// <summary>The group has converged to two servers at 5 s, and to one at 20 s.</summary>
public sealed class ServerAuditTests
{
    private static readonly ServerLife Old = new("old", 1) { Attached = 2 };
    private static readonly ServerLife Young = new("young", 3) { Attached = 4 };
    private static readonly ServerLife Third = new("third", 12) { Attached = 13, Port = CloudFacts.FirstPort };

    [Fact]
    public void Scale_in_follows_the_order_and_spares_protected_servers()
    {
        var protect = At(6, new Protect("old", IsProtected: true));

        Assert.Equal("", Broken([Leaves(Old), Young]));
        Assert.Equal("order", Broken([Old, Leaves(Young)]));
        Assert.Equal("", Broken([Old, Leaves(Young)], protect));
        Assert.Equal("protection", Broken([Leaves(Old), Young], protect));
        Assert.Equal("", Broken([Leaves(Old), Young], protect, At(7, new Protect("old", IsProtected: false))));
    }

    [Fact]
    public void A_request_deletes_a_server_only_if_it_is_not_protected()
    {
        var protect = At(5.5, new Protect("old", IsProtected: true));
        var removal = new Remove("old", Replace: false, Purge: true);

        Assert.Equal("", Broken([Leaves(Old), Young], At(7, removal)));
        Assert.Equal("protection", Broken([Leaves(Old), Young], protect, At(7, removal)));
        Assert.Equal("", Broken([Old, Leaves(Young)], protect, At(7, removal, Decisions.Protected)));
        Assert.Equal("protection", Broken([Leaves(Old), Young], At(7, removal, Decisions.Protected)));
    }

    [Fact]
    public void Serving_capacity_must_not_dip() => Assert.Equal("capacity", Broken([Leaves(Old), Leaves(Young), Third]));

    [Fact]
    public void A_surplus_server_is_noticed_even_if_it_is_deleted_again()
    {
        Assert.Equal("surplus", Broken([Old, Young]));
        Assert.Equal("surplus", Broken([Leaves(Old), Young, new("extra", 3.5) { Deleted = 4 }]));
    }

    [Fact]
    public void A_cloud_fault_excuses_only_the_server_that_it_hit_and_only_until_that_serves()
    {
        var twin = new ServerLife("twin", 3.5) { Deleted = 4 };
        var (early, late) = (twin with { Id = "early" }, new ServerLife("late", 6) { Deleted = 7 });

        Assert.Equal("stray server", Broken([Leaves(Old), Young, twin with { Faults = [3.5] }]));
        Assert.Equal("surplus", Broken([Leaves(Old), Young, twin with { Faults = [3.8] }]));
        Assert.Equal("surplus", Broken([Leaves(Old), Young, twin with { Faults = [3.5] }, early]));
        Assert.Equal("stray server", Broken([Old with { Draining = 30 }, Young with { Faults = [5.9] }, late], until: 9));
        Assert.Equal("surplus", Broken([Old with { Draining = 30 }, Young with { Faults = [3] }, late], until: 9));
    }

    [Fact]
    public void A_server_drains_until_its_connections_close()
    {
        Assert.Equal("draining", Broken([Old with { Detached = 10, Deleted = 11 }, Young]));
        Assert.Equal("draining", Broken([Leaves(Old) with { Detached = 8.5 }, Young]));
    }

    [Fact]
    public void A_removal_does_what_its_reply_says()
    {
        var removal = new Remove("old", Replace: false, Purge: false);

        Assert.Equal("", Broken([Old with { Disowned = 8 }, Young], At(6, removal)));
        Assert.Equal("removal", Broken([Leaves(Old), Young], At(6, removal)));
        Assert.Equal("removal", Broken([Leaves(Old), Young], At(6, removal with { Server = "young" }, Decisions.NoServer)));
    }

    [Fact]
    public void A_replacement_gets_the_current_launch_configuration() => Assert.Equal("launch", Broken(
        [Leaves(Old), Leaves(Young), Third], At(4, new Launch(9000)), At(6, new Remove("young", Replace: true, Purge: true))));

    [Fact]
    public void A_group_state_that_contradicts_the_cloud_is_a_violation()
    {
        Assert.Equal("active", Broken([Leaves(Old), Young], At(9, new Read(1) { Active = ["old"] })));
        Assert.Equal("pause", Broken([Leaves(Old), Young], At(6, new Read(2, IsPaused: true, IsConverged: true))));
    }

    private static ServerLife Leaves(ServerLife server) => server with { Draining = 8, Detached = 10, Deleted = 11 };

    private static string Broken(ServerLife[] servers, params GroupCall[] calls) => Broken(servers, double.MaxValue, calls);

    private static string Broken(ServerLife[] servers, double until, params GroupCall[] calls)
    {
        var audit = new ServerAudit(
            [At(5, new Read(2, IsConverged: true)), At(20, new Read(1, IsConverged: true)), .. calls],
            new CloudFacts(servers) { Drains = true, Connections = [("old", 7, 9)] });
        var broken = audit.Run((_, _) => (1, 2)).Where(each => !each.Holds && each.At < until);
        return string.Join(' ', broken.Select(each => each.Exemption?.Name ?? each.Rule).Distinct(StringComparer.Ordinal));
    }
}
