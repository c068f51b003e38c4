using System.Text.Json.Nodes;
using ActorDist.Autoscale.Tests.Convergence;
using Xunit;

namespace ActorDist.Autoscale.Tests.Cloud.OpenStack;

/// <summary>A group's owner against incomplete listings, failing builds and servers that Nova refuses to change.</summary>
public sealed partial class OpenStackCloudSpec
{
    private readonly ModelRegister _register = new();

    [Fact]
    public async Task A_restarted_node_does_not_replace_servers_of_a_down_cell_that_a_full_page_hides()
    {
        var originals = await ScaleAsync(3);
        AddForeignServers();
        _openStack.DownCell.UnionWith(originals[..2]);
        Restart();

        await ConvergeAsync(_register, seconds: 40);
        Assert.Equal(3, _openStack.Creations.Count);
        Assert.Equal(2, _register.Errors.Count(error => error.Contains("cell is down", StringComparison.Ordinal)));

        // The group still grows. It does not shrink at the expense of the servers that are known to run.
        Assert.Equal(4, (await ScaleAsync(4, seconds: 5)).Length);
        Assert.Equal(4, (await ScaleAsync(2, seconds: 5)).Length);

        _openStack.DownCell.Clear();
        Assert.Equal(originals, (await ScaleAsync(4))[1..]);
        AssertConverged(creations: 4);
    }

    [Fact]
    public async Task A_server_that_was_never_listed_is_not_created_again_after_a_restart()
    {
        AddForeignServers();
        _openStack.CreatesInDownCell = true;
        await ScaleAsync(2, seconds: 0);
        Restart();

        await ConvergeAsync(_register, seconds: 40);

        Assert.Equal(2, _openStack.Creations.Count);
    }

    [Fact]
    public async Task A_new_owner_that_cannot_list_reports_the_error_and_keeps_the_recorded_servers()
    {
        _openStack.DownCell.Add((await ScaleAsync(2))[0]);
        Restart();

        await ConvergeAsync(_register, seconds: 120);

        Assert.Contains("cell is down", Assert.Single(_register.Errors), StringComparison.Ordinal);
        Assert.Equal(2, _register.Goal.Servers.Count);
    }

    [Fact]
    public async Task A_short_page_without_a_next_link_is_not_the_end_of_the_list()
    {
        await ScaleAsync(12);
        AddForeignServers();
        _openStack.IsScheduling = true;

        Assert.Equal(12, (await _cloud.ListAsync(Group, Cancel)).Servers.Count);
    }

    [Fact]
    public async Task A_project_that_is_too_large_for_one_reply_is_listed_in_small_pages_for_an_hour()
    {
        await ScaleAsync(2);
        AddForeignServers();
        _openStack.Next("GET", new Trouble(504));
        Assert.NotNull((await _cloud.ListAsync(Group, Cancel)).Error);
        _openStack.Calls.Clear();

        Assert.Equal(2, (await _cloud.ListAsync(Group, Cancel)).Servers.Count);
        Assert.All(_openStack.Calls, call => Assert.Contains("limit=200", call, StringComparison.Ordinal));

        _time.Advance(TimeSpan.FromHours(1));
        _openStack.DownCell.UnionWith(_openStack.Servers);
        Assert.Contains("cell is down", (await _cloud.ListAsync(Group, Cancel)).Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_reply_without_a_list_is_not_an_empty_project()
    {
        _openStack.Next("GET", new Trouble(200));
        Assert.Contains("no list of servers", (await _cloud.ListAsync(Group, Cancel)).Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_server_is_replaced_once_nova_confirms_its_deletion()
    {
        _openStack.Servers.Remove((await ScaleAsync(2))[0]);
        await ConvergeAsync(_register);
        AssertConverged(creations: 3);
    }

    [Fact]
    public async Task Failing_builds_back_off_and_show_the_fault_until_one_succeeds()
    {
        _openStack.BuildFault = "No valid host was found.";
        await ScaleAsync(5, seconds: 30);
        var failed = _openStack.Creations.Count;
        Assert.InRange(failed, 5 + 2, 5 + 4);
        Assert.Equal("Servers fail to build: No valid host was found.", Assert.Single(_register.Errors));

        _openStack.BuildFault = null;
        Assert.Equal(5, (await ScaleAsync(5)).Length);
        Assert.Empty(_register.Errors);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(6)]
    public async Task Locked_servers_that_are_shut_off_are_replaced_and_deleted_once_unlocked(int count)
    {
        var locked = await ScaleAsync(count);
        foreach (var server in locked)
            (server["status"], server["locked"]) = ("SHUTOFF", true);

        Assert.Equal(8 + count, (await ScaleAsync(8, seconds: 60)).Length);
        Assert.Equal(count, _register.Errors.Count(error => error.Contains("is locked", StringComparison.Ordinal)));
        Assert.Equal(1 + count, (await ScaleAsync(1, seconds: 5)).Length);

        foreach (var server in locked)
            server.Remove("locked");
        Assert.Single(await ScaleAsync(1));
        AssertConverged(creations: 8 + count);
    }

    [Fact]
    public async Task A_server_in_rescue_is_replaced_at_once_and_disowned_when_nova_allows_it()
    {
        var rescued = (await ScaleAsync(2))[0];
        rescued["status"] = "RESCUE";
        _register.Disown((string)rescued["id"]!);

        Assert.Equal(4, (await ScaleAsync(3, seconds: 20)).Length);
        Assert.Contains("delete metadata", Assert.Single(_register.Errors), StringComparison.Ordinal);

        rescued["status"] = "ACTIVE";
        Assert.Contains(rescued, await ScaleAsync(3));
        Assert.Null(rescued["metadata"]!["actordist:group"]);
        AssertConverged(creations: 4);
    }

    [Theory]
    [InlineData(false, 3, 0)]
    [InlineData(true, 4, 1)]
    public async Task A_server_that_lost_its_metadata_stays_a_member_unless_it_was_disowned(bool isDisowned, int creations, int left)
    {
        var metadata = (await ScaleAsync(2))[0]["metadata"]!.AsObject();
        if (isDisowned)
            metadata.Remove("actordist:group");
        else
            metadata.Clear();
        Restart();

        await ScaleAsync(3);
        AssertConverged(creations);
        Assert.Equal(left, (await ScaleAsync(0)).Length);
    }

    [Fact]
    public async Task Groups_share_a_listing_unless_it_is_old_or_began_before_their_last_change()
    {
        for (var number = 0; number < 50; number++)
            _openStack.Add("web", Of($"acme/{number}", $"{number}"));
        for (var poll = 1; poll <= 3; poll++)
        {
            var listings = await Task.WhenAll(Enumerable.Range(0, 50).Select(number => _cloud.ListAsync($"acme/{number}", Cancel)));
            Assert.All(listings, (listing, number) => Assert.Equal($"{number}", Assert.Single(listing.Servers).Token));
            Assert.Equal(poll, _openStack.Calls.Count(call => call.EndsWith("/detail", StringComparison.Ordinal)));
        }

        await CreateAsync("1-1-0");
        Assert.Single((await _cloud.ListAsync(Group, Cancel)).Servers);
        _openStack.Add("web", Of("acme/moved", "1"));
        await _cloud.FenceAsync("acme/moved", 2, Cancel);
        Assert.Single((await _cloud.ListAsync("acme/moved", Cancel)).Servers);
        _openStack.Add("web", Of("acme/late", "1"));
        _time.Advance(TimeSpan.FromSeconds(6));
        Assert.Single((await _cloud.ListAsync("acme/late", Cancel)).Servers);
    }

    [Fact]
    public async Task An_endpoint_override_replaces_the_catalog()
    {
        _openStack.Regions = [];
        using var cloud = Client($"{Login}, compute-endpoint-override = \"{_openStack.Address}compute/v2.1/{LoopbackOpenStack.Project}\"");
        Assert.Null((await cloud.ListAsync(Group, Cancel)).Error);
    }

    /// <returns>The existing servers that the group created, newest first.</returns>
    private async Task<JsonObject[]> ScaleAsync(int desired, int seconds = 3600)
    {
        _register.Launch(Launch);
        _register.Decide(desired);
        await ConvergeAsync(_register, seconds);
        return [.. _openStack.Servers.Where(server => (string?)server["name"] is not "foreign")];
    }

    private void AddForeignServers()
    {
        for (var number = 0; number < LoopbackOpenStack.MaxLimit; number++)
            _openStack.Add("foreign", []);
    }

    private void Restart()
    {
        _cloud.Dispose();
        (_cloud, _owner) = (Client(Login), null);
    }

    private void AssertConverged(int creations)
    {
        Assert.Equal((creations, false), (_openStack.Creations.Count, _register.Goal.IsDirty));
        Assert.Empty(_register.Errors);
    }
}
