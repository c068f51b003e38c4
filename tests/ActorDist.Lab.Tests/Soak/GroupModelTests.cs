using ActorDist.NodeVerification.Workloads.Groups;
using Xunit;
using static ActorDist.NodeVerification.Workloads.Groups.GroupOperation;

namespace ActorDist.Lab.Tests.Soak;

/// <summary>The group "web" starts with two servers, of which one serves, and may have two to six.</summary>
public sealed class GroupModelTests
{
    [Fact]
    public void A_resent_removal_applies_once() => Assert.Equal([4], Sizes(
        At(1, new Scale(4)), new("twice", new Scale(-2), new(2, 3), new(4, 5, Decisions.Executed))));

    [Fact]
    public void Only_concurrent_calls_apply_in_either_order()
    {
        Assert.Equal([3, 5], Sizes(At(1, new Scale(-2), Decisions.Executed), At(1, new Scale(3))));
        Assert.Equal([5], Sizes(At(1, new Scale(-2), Decisions.Executed), At(2, new Scale(3))));
    }

    [Fact]
    public void An_unsettled_request_may_apply_but_a_failed_one_may_not()
    {
        Assert.Equal([2, 3], Sizes(new GroupCall("lost", new Scale(1), new GroupAttempt(1, 2))));
        Assert.Equal([2], Sizes(new GroupCall("failed", new Scale(1), new GroupAttempt(1, 2, DeniesEffect: true))));
    }

    [Fact]
    public void A_lookup_must_not_deny_an_effect_that_was_seen()
    {
        var request = new GroupCall("absent", new Scale(1), new(1, 2), new(4, 5, DeniesEffect: true));

        Assert.Empty(Sizes(request, At(3, new Read(3))));
        Assert.Equal([3], Sizes(request, At(6, new Read(3))));
    }

    [Fact]
    public void All_replies_to_one_request_must_agree()
    {
        Assert.Empty(Sizes(new GroupCall("a", new Scale(1), new(1, 2, Decisions.Executed), new(3, 4, Decisions.Paused))));
        Assert.Empty(Sizes(new GroupCall("a", new Scale(1), new(1, 2, Decisions.Executed), new(3, 4, DeniesEffect: true))));
    }

    [Theory]
    [InlineData(4, true)]
    [InlineData(6, false)]
    public void A_cooldown_rejects_changes_until_it_ends(int time, bool isCooling)
    {
        GroupCall[] before = [At(1, new Configure("web", 2, 6, Cooldown: 3)), At(2, new Scale(1))];

        Assert.Equal(isCooling, Sizes([.. before, At(time, new Scale(1), Decisions.Cooling)]) is [3]);
        Assert.Equal(isCooling, Sizes([.. before, At(time, new Scale(1))]) is []);
    }

    [Fact]
    public void A_request_applies_to_the_group_that_currently_has_the_name()
    {
        var rename = At(1, new Configure("old", 2, 6, 0));

        Assert.Empty(Sizes(rename, At(3, new Scale(1, "web"))));
        Assert.Equal([2], Sizes(rename, At(2, new Configure("web", 0, 6, 0) { OnNeighbour = true }), At(3, new Scale(1, "web"))));
    }

    [Fact]
    public void A_schedule_fires_once_per_run_and_on_time()
    {
        var rule = new PolicyRule(PolicyRule.Change, 1) { Due = 10 };
        var save = At(1, new SavePolicy("p", rule, IsNew: true));

        Assert.Equal([3], Sizes(save));
        Assert.Empty(Sizes(save, At(9, new Read(3))));
        Assert.Equal([2], Sizes(save, At(9, new DeletePolicy("p"))));
        Assert.Equal([2], Sizes(save, At(9, new Pause(IsPaused: true)), At(20, new Pause(IsPaused: false))));
        Assert.Equal([4], Sizes(At(1, new SavePolicy("p", rule with { EveryMinute = true }, IsNew: true))));
    }

    [Fact]
    public void Target_tracking_starts_from_the_servers_that_serve() => Assert.Equal([3], Sizes(
        At(1, new SavePolicy("p", new PolicyRule(PolicyRule.Tracking, 1), IsNew: true)), At(2, new Execute("p", Metric: 250))));

    [Theory]
    [InlineData(6, 8001, "p change=1 cooldown=2 webhook", true)]
    [InlineData(7, 8001, "p change=1 cooldown=2 webhook", false)]
    [InlineData(6, 8000, "p change=1 cooldown=2 webhook", false)]
    [InlineData(6, 8001, "p change=1 cooldown=2", false)]
    public void A_group_definition_must_reflect_every_change(int max, int port, string policies, bool fits) => Assert.Equal(fits, Sizes(
        At(1, new Launch(8001)),
        At(2, new SavePolicy("p", new PolicyRule(PolicyRule.Change, 1, Cooldown: 2), IsNew: true)),
        At(3, new SetWebhook("p", Exists: true)),
        At(4, new Show(new Configure("web", 2, max, 0), port, policies))) is [2]);

    internal static GroupCall At(double time, GroupOperation operation, Decisions answer = Decisions.Done) =>
        new("call", operation, new GroupAttempt(time, time + 0.1, answer));

    /// <summary>The sizes that a read at 100 s may return.</summary>
    private static int[] Sizes(params GroupCall[] calls)
    {
        var model = new GroupModel(double.MaxValue, due => due + 5, (_, _) => [1]);
        return [.. Enumerable.Range(0, 8).Where(IsExplained)];

        bool IsExplained(int size) =>
            new GroupSearch(model, [.. calls, At(100, new Read(size))]).Run(GroupTenant.Group, GroupTenant.Neighbour) is null;
    }
}
