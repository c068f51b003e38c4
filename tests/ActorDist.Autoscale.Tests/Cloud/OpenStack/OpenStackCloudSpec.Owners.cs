using System.Text.Json.Nodes;
using ActorDist.Autoscale.Cloud;
using ActorDist.Autoscale.Monitoring;
using ActorDist.Autoscale.Tests.Convergence;
using Xunit;

namespace ActorDist.Autoscale.Tests.Cloud.OpenStack;

/// <summary>Two clusters on one Nova project. The owner under test belongs to the cluster "old".</summary>
public sealed partial class OpenStackCloudSpec
{
    private const string ClusterKey = "actordist:cluster";

    [Fact]
    public async Task Servers_without_a_cluster_ID_are_kept_and_marked()
    {
        JsonObject[] servers = [_openStack.Add("web", Of(Group, "1-1-0")), _openStack.Add("web", Of(Group, "1-1-1"))];
        var register = await ConvergeAsOldClusterAsync(desired: 2);
        Assert.True((await _cloud.ListAsync(Group, Cancel)).NeedsMarks);

        Assert.Equal(CloudAnswer.Done, await ((ICloud)_cloud).MarkAsync(Group, epoch: 1, Cancel));

        Assert.Equal(Enumerable.Reverse(servers), _openStack.Servers);
        Assert.Equal("old, old", Marks());
        Assert.False((await _cloud.ListAsync(Group, Cancel)).NeedsMarks);
        Assert.Empty(register.Errors);
    }

    [Fact]
    public async Task After_a_takeover_the_former_owner_changes_nothing_and_reports_the_new_one()
    {
        var register = await ConvergeAsOldClusterAsync(desired: 3);
        using var copy = Client(Login, "new");
        await ((ICloud)copy).MarkAsync(Group, epoch: 1, Cancel);
        Assert.Equal("old, old, old", Marks());

        _openStack.Servers[0]["locked"] = true;
        _openStack.Servers[1]["status"] = "SHELVED";
        Assert.Equal(CloudAnswer.Done, await ((ICloud)copy).TakeOverAsync(Group, epoch: 1, Cancel));
        Assert.Null((await copy.ListAsync(Group, Cancel)).OtherOwner);
        foreach (var desired in (int[])[0, 5])
        {
            register.Decide(desired);
            await ConvergeAsync(register, seconds: 30);
        }

        Assert.Equal("old, old, new old 1", Marks());
        Assert.Contains("cluster new owns the servers", Assert.Single(register.Errors), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_takeover_fails_until_Nova_accepts_a_mark()
    {
        await ConvergeAsOldClusterAsync(desired: 1);
        using var copy = Client(Login, "new");
        _openStack.Next("PUT", new Trouble(500));
        Assert.Equal(CloudOutcome.Unknown, (await ((ICloud)copy).TakeOverAsync(Group, epoch: 1, Cancel)).Outcome);
        Assert.Equal("old", Marks());

        Assert.Equal(CloudAnswer.Done, await ((ICloud)copy).TakeOverAsync(Group, epoch: 1, Cancel));
        Assert.Equal(CloudAnswer.Done, await ((ICloud)copy).TakeOverAsync(Group, epoch: 1, Cancel));
        await copy.CreateAsync(Group, epoch: 1, new ServerOrder("9-1-0", "web-9-1-0", 1, Launch), Cancel);
        Assert.Equal("new old 1, new old 1", Marks());
    }

    [Theory]
    [InlineData("ACTIVE", true)]
    [InlineData("SHELVED", false)]
    public async Task A_takeover_of_unmarked_servers_fails_until_one_is_marked(string status, bool isLocked)
    {
        var server = _openStack.Add("web", Of(Group, "1-1-0"));
        server["status"] = status;
        if (isLocked)
            server["locked"] = true;
        using var old = Client(Login, "old");
        using var copy = Client(Login, "new");

        Assert.Equal(CloudOutcome.Busy, (await ((ICloud)copy).TakeOverAsync(Group, epoch: 1, Cancel)).Outcome);

        server["status"] = "ACTIVE";
        server.Remove("locked");
        Assert.Equal(CloudAnswer.Done, await ((ICloud)copy).TakeOverAsync(Group, epoch: 1, Cancel));
        Assert.Equal("new", (await old.ListAsync(Group, Cancel)).OtherOwner);
    }

    [Fact]
    public async Task A_group_without_servers_needs_no_mark_for_its_takeover()
    {
        using var copy = Client(Login, "new");
        Assert.Equal(CloudAnswer.Done, await ((ICloud)copy).TakeOverAsync(Group, epoch: 1, Cancel));
    }

    [Fact]
    public async Task The_doctor_lists_a_group_until_a_server_is_marked_or_its_listing_is_old()
    {
        var server = _openStack.Add("web", Of(Group, "1-1-0"));
        server["locked"] = true;
        using var nova = Client(Login, "old");
        var unmarked = new UnmarkedGroups(TimeSpan.FromSeconds(30), _time);
        ICloud cloud = new MonitoredCloud(nova, new CloudCalls(_time), unmarked);

        await cloud.ListAsync(Group, Cancel);
        await cloud.MarkAsync(Group, epoch: 1, Cancel);
        Assert.Contains(Group, Assert.Single(unmarked.Findings()).Message, StringComparison.Ordinal);

        _time.Advance(TimeSpan.FromMinutes(11));
        Assert.Empty(unmarked.Findings());

        await cloud.ListAsync(Group, Cancel);
        Assert.Single(unmarked.Findings());
        server.Remove("locked");
        await cloud.MarkAsync(Group, epoch: 1, Cancel);
        Assert.Empty(unmarked.Findings());
    }

    [Fact]
    public async Task A_server_that_another_cluster_has_adopted_is_not_replaced()
    {
        var register = await ConvergeAsOldClusterAsync(desired: 1);
        using var copy = Client(Login, "new");
        await ((ICloud)copy).TakeOverAsync(Group, epoch: 1, Cancel);
        await ((ICloud)copy).AdoptAsync("acme/resent", epoch: 1, (string)_openStack.Servers[0]["id"]!, Cancel);

        var listing = await ServerInventory.ReadAsync(_cloud, Group, register.Goal.Servers, Cancel);

        Assert.Equal("new", listing.OtherOwner);
    }

    private async Task<ModelRegister> ConvergeAsOldClusterAsync(int desired)
    {
        _cloud.Dispose();
        _cloud = Client(Login, "old");
        var register = new ModelRegister();
        register.Launch(Launch);
        register.Decide(desired);
        await ConvergeAsync(register);
        return register;
    }

    private string Marks() => string.Join(", ", _openStack.Servers.Select(server => (string?)server["metadata"]![ClusterKey]));
}
