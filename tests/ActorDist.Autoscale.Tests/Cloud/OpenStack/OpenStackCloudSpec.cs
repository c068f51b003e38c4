using System.Collections;
using System.Text.Json.Nodes;
using ActorDist.Autoscale.Cloud;
using ActorDist.Autoscale.Cloud.OpenStack;
using ActorDist.Autoscale.Convergence.Converging;
using ActorDist.Autoscale.Convergence.Planning;
using ActorDist.Autoscale.Tests.Convergence;
using Akka.Configuration;
using Xunit;

namespace ActorDist.Autoscale.Tests.Cloud.OpenStack;

public sealed partial class OpenStackCloudSpec : IAsyncLifetime
{
    private const string Group = "acme/web";
    private const string Login = $"application-credential-id = 423f19a4, application-credential-secret = {LoopbackOpenStack.Secret}";

    private const string Launch = """
        {"type":"launch_server","args":{"server":{"name":"web","flavorRef":"2","imageRef":"70a599e0-31e7-49b7-b260-868f441e862b",
        "max_count":3,"metadata":{"role":"front"}}}}
        """;

    private readonly ManualTime _time = new();
    private LoopbackOpenStack _openStack = null!;
    private OpenStackCloud _cloud = null!;
    private Converger? _owner;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _openStack = await LoopbackOpenStack.StartAsync(Cancel);
        _cloud = Client(Login);
    }

    public async ValueTask DisposeAsync()
    {
        _cloud.Dispose();
        await _openStack.DisposeAsync();
    }

    [Fact]
    public async Task A_server_is_found_without_knowing_its_group_and_moves_to_another()
    {
        ICloud cloud = _cloud;
        await CreateAsync("7-1-0");
        var found = Assert.Single((await cloud.ListAllAsync(Cancel)).Servers);
        Assert.Equal((Group, "web-7-1-0"), (found.Group, found.Name));

        Assert.Equal(CloudAnswer.Done, await cloud.AdoptAsync("acme/new", epoch: 1, found.Id, Cancel));
        Assert.Equal("acme/new", Assert.Single((await cloud.ListAllAsync(Cancel)).Servers).Group);
        Assert.Empty((await cloud.ListAsync(Group, Cancel)).Servers);
    }

    [Fact]
    public async Task A_create_request_carries_the_launch_configuration_and_the_groups_metadata()
    {
        Assert.Equal(CloudAnswer.Done, await CreateAsync("7-1-0"));

        var server = Assert.Single(_openStack.Creations)["server"]!;
        Assert.Equal(["flavorRef", "imageRef", "metadata", "name", "networks"], server.AsObject().Select(field => field.Key).Order(StringComparer.Ordinal), StringComparer.Ordinal);
        Assert.Equal("2", (string?)server["flavorRef"]);
        Assert.Equal("web-7-1-0", (string?)server["name"]);
        Assert.Equal("auto", (string?)server["networks"]);
        Assert.Equal("front", (string?)server["metadata"]!["role"]);
        var listed = Assert.Single((await _cloud.ListAsync(Group, Cancel)).Servers);
        Assert.Equal((ServerStatus.Build, "7-1-0", 3), (listed.Status, listed.Token, listed.LaunchVersion));

        // A rejection contains Nova's own error message.
        var answer = await CreateAsync("7-1-1", """{"args":{"server":{"flavorRef":"2","personality":[]}}}""");
        Assert.Equal(CloudOutcome.Refused, answer.Outcome);
        Assert.Contains("'personality' was unexpected", answer.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Application_credentials_and_passwords_use_keystones_login_format()
    {
        using var user = Client(
            $"username = ada, password = {LoopbackOpenStack.Secret}, project-name = shop, project-domain-name = Shops, region-name = RegionOne");
        Assert.Null((await _cloud.ListAsync(Group, Cancel)).Error);
        Assert.Null((await user.ListAsync(Group, Cancel)).Error);

        Assert.Equal(
            [
                """{"auth":{"identity":{"methods":["application_credential"],"application_credential":{"id":"423f19a4","secret":"rEaqvJka48mpv"}}}}""",
                """
                {"auth":{"identity":{"methods":["password"],"password":{"user":{"name":"ada","domain":{"id":"default"},"password":"rEaqvJka48mpv"}}},
                "scope":{"project":{"name":"shop","domain":{"name":"Shops"}}}}}
                """.ReplaceLineEndings(""),
            ],
            _openStack.Logins.Select(login => login.ToJsonString()),
            StringComparer.Ordinal);
    }

    [Fact]
    public async Task A_listing_with_too_many_pages_is_an_error()
    {
        _openStack.AfterPage = () =>
        {
            // Another server always follows the marker.
            _openStack.Add("web-1-1-0", Of(Group, "1-1-0"));
            _openStack.Servers.Add(_openStack.Servers[0]);
            _openStack.Servers.RemoveAt(0);
        };
        _openStack.AfterPage();

        var listing = await _cloud.ListAsync(Group, Cancel);

        Assert.Contains("more than 250 pages", listing.Error, StringComparison.Ordinal);
        Assert.Empty(listing.Servers);
    }

    [Fact]
    public async Task A_paged_listing_survives_a_deleted_marker_and_omits_other_groups_servers_of_the_same_name()
    {
        for (var number = 0; number < 2 * LoopbackOpenStack.MaxLimit + 1; number++)
            _openStack.Add("web-1-1-0", number % 1000 == 0 ? Of(Group, $"1-1-{number}") : Of("others/web", "1-1-0"));
        var isFirst = true;
        _openStack.AfterPage = () =>
        {
            if (isFirst)
                _openStack.Servers.RemoveAt(LoopbackOpenStack.MaxLimit - 1);
            isFirst = false;
        };

        var listing = await _cloud.ListAsync(Group, Cancel);

        Assert.Null(listing.Error);
        Assert.Equal(["1-1-0", "1-1-1000", "1-1-2000"], listing.Servers.Select(server => server.Token).Order(StringComparer.Ordinal), StringComparer.Ordinal);
        // Two requests until the marker is missing. The listing then restarts: a page of 1,000, five pages of 200, and an empty one.
        Assert.Equal(2 + 7, _openStack.Calls.Count(call => call.StartsWith("GET", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData(429, "7", CloudOutcome.Busy)]
    [InlineData(413, "7", CloudOutcome.Busy)]
    [InlineData(413, null, CloudOutcome.Refused)]
    [InlineData(503, null, CloudOutcome.Busy)]
    [InlineData(403, null, CloudOutcome.Refused)]
    [InlineData(409, null, CloudOutcome.Refused)]
    [InlineData(500, null, CloudOutcome.Unknown)]
    [InlineData(504, null, CloudOutcome.Unknown)]
    public async Task The_status_of_a_failed_creation_decides_between_busy_and_refused(
        int status, string? retryAfter, CloudOutcome expected)
    {
        _openStack.Next("POST", new Trouble(status, "overLimit", "Quota exceeded for cores") { RetryAfter = retryAfter });
        var answer = await CreateAsync("1-1-0");
        Assert.Equal((expected, retryAfter is null ? null : TimeSpan.FromSeconds(7)), (answer.Outcome, answer.RetryAfter));
        Assert.Equal("overLimit: Quota exceeded for cores", answer.Error);
    }

    [Fact]
    public async Task A_lost_create_response_yields_exactly_one_server_whether_or_not_the_call_took_effect()
    {
        var register = new ModelRegister();
        register.Launch(Launch);
        _openStack.Next("POST", new Trouble(0) { IsDone = true });
        _openStack.Next("POST", new Trouble(0));
        register.Decide(2);
        var begin = _time.GetUtcNow();

        await ConvergeAsync(register);

        Assert.False(register.Goal.IsDirty);
        Assert.Equal(2, _openStack.Servers.Count);
        Assert.Equal(2, _openStack.Servers.Select(server => (string?)server["metadata"]!["actordist:token"]).Distinct(StringComparer.Ordinal).Count());
        // Nova may still be creating the unlisted server, so the owner waits before it retries.
        Assert.True(_time.GetUtcNow() - begin > TimeSpan.FromSeconds(30));
        register.Decide(0);
        await ConvergeAsync(register);
        Assert.Empty(_openStack.Servers);
    }

    [Fact]
    public async Task A_listing_shows_a_servers_fault_and_deleting_a_missing_server_succeeds()
    {
        var broken = _openStack.Add("web", Of(Group, "1-1-0"), "ERROR");
        broken["fault"] = new JsonObject { ["code"] = 500, ["created"] = "2026-08-01T00:00:00Z", ["message"] = "No valid host was found." };
        var listed = Assert.Single((await _cloud.ListAsync(Group, Cancel)).Servers);
        Assert.Equal((ServerStatus.Error, "No valid host was found."), (listed.Status, listed.Fault));

        Assert.Equal(CloudAnswer.Done, await _cloud.DeleteAsync(Group, 1, listed.Id, Cancel));
        Assert.Equal(CloudAnswer.Done, await _cloud.DeleteAsync(Group, 1, listed.Id, Cancel));
        Assert.Empty(_openStack.Servers);
        _openStack.Next("DELETE", new Trouble(409, "conflictingRequest", "Cannot 'delete' instance while it is locked"));
        Assert.Equal(CloudOutcome.Busy, (await _cloud.DeleteAsync(Group, 1, listed.Id, Cancel)).Outcome);
    }

    [Fact]
    public async Task A_stale_owner_cannot_delete_a_server_and_the_current_owner_can_disown_it()
    {
        var server = _openStack.Add("web", Of(Group, "1-1-0"));
        Assert.Equal(CloudAnswer.Done, await _cloud.FenceAsync(Group, 5, Cancel));
        Assert.Equal(CloudOutcome.Stale, (await _cloud.DeleteAsync(Group, 4, (string)server["id"]!, Cancel)).Outcome);
        Assert.Equal(CloudAnswer.Done, await _cloud.DisownAsync(Group, 5, (string)server["id"]!, Cancel));
        Assert.Empty((await _cloud.ListAsync(Group, Cancel)).Servers);
        Assert.Same(server, Assert.Single(_openStack.Servers));
    }

    [Fact]
    public async Task Servers_in_a_down_cell_are_not_treated_as_deleted()
    {
        var server = _openStack.Add("web", Of(Group, "1-1-0"));
        for (var number = 0; number < LoopbackOpenStack.MaxLimit; number++)
            _openStack.Add("other", []);
        var known = Assert.Single((await _cloud.ListAsync(Group, Cancel)).Servers);

        // The server was on the second page, which silently omits the servers of a down cell.
        _openStack.DownCell.Add(server);
        var inventory = await ServerInventory.ReadAsync(_cloud, Group, [known], Cancel);
        Assert.Contains("down", Assert.Single(inventory.Servers).Fault, StringComparison.Ordinal);
        _openStack.Servers.RemoveRange(0, LoopbackOpenStack.MaxLimit);
        Assert.Contains("down", (await _cloud.ListAsync(Group, Cancel)).Error, StringComparison.Ordinal);
        _openStack.Servers.Clear();
        Assert.Null((await _cloud.ListAsync(Group, Cancel)).Error);
    }

    [Fact]
    public async Task A_token_is_renewed_when_it_expires_or_is_revoked()
    {
        await CreateAsync("1-1-0");
        await CreateAsync("1-1-1");
        Assert.Single(_openStack.Logins);
        _openStack.Revoke();
        Assert.Equal(CloudAnswer.Done, await CreateAsync("1-1-2"));
        Assert.Equal(2, _openStack.Logins.Count);
        _time.Advance(TimeSpan.FromMinutes(59.5));
        Assert.Equal(CloudAnswer.Done, await CreateAsync("1-1-3"));
        Assert.Equal(3, _openStack.Logins.Count);
        Assert.Equal(4, _openStack.Servers.Count);
    }

    [Fact]
    public async Task A_rejected_login_is_retried_only_after_a_pause()
    {
        using var stranger = Client("application-credential-id = 423f19a4, application-credential-secret = guessed");
        for (var time = 0; time < 3; time++)
        {
            var listing = await stranger.ListAsync(Group, Cancel);
            Assert.Contains("Keystone refused: error: The request you have made requires authentication.", listing.Error, StringComparison.Ordinal);
            Assert.DoesNotContain("guessed", listing.Error, StringComparison.Ordinal);
        }

        Assert.Single(_openStack.Logins);
        _time.Advance(TimeSpan.FromSeconds(31));
        await stranger.ListAsync(Group, Cancel);
        Assert.Equal(2, _openStack.Logins.Count);
    }

    [Fact]
    public async Task A_catalog_with_several_regions_requires_a_region_name()
    {
        _openStack.Regions = ["north", "south"];
        Assert.Contains("north, south", (await _cloud.ListAsync(Group, Cancel)).Error, StringComparison.Ordinal);
        using var south = Client($"application-credential-id = 1, application-credential-secret = {LoopbackOpenStack.Secret}, region-name = south");
        Assert.Null((await south.ListAsync(Group, Cancel)).Error);
        using var inside = Client($"application-credential-id = 1, application-credential-secret = {LoopbackOpenStack.Secret}, region-name = south, interface = internal");
        Assert.Contains("in the clear", (await inside.ListAsync(Group, Cancel)).Error, StringComparison.Ordinal);
    }

    private static JsonObject Of(string group, string token) => new()
    {
        ["actordist:group"] = group,
        ["actordist:token"] = token,
        ["actordist:label"] = "3",
    };

    private OpenStackCloud Client(string settings, string? cluster = null)
    {
        var config = ConfigurationFactory.ParseString($"openstack {{ auth-url = \"{_openStack.AuthUrl}\", {settings} }}");
        var cloud = new CloudSettings(null, TimeSpan.FromSeconds(20), 8) { OpenStack = OpenStackSettings.From(config, new Hashtable()) };
        return new OpenStackCloud(cloud, new CloudTraffic(), _time) { ClusterId = () => cluster };
    }

    private Task<CloudAnswer> CreateAsync(string token, string launch = Launch) =>
        _cloud.CreateAsync(Group, 1, new ServerOrder(token, $"web-{token}", 3, launch), Cancel);

    /// <summary>Runs the group's owner until it is idle or the given seconds have passed. Its pauses advance the test's clock.</summary>
    private async Task ConvergeAsync(ModelRegister register, int seconds = 3600)
    {
        var converger = _owner ??= new Converger(new ConvergerLimits(
            new PlanLimits(20, 20, TimeSpan.FromHours(1)), 5, TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(10), 10));
        var end = _time.GetUtcNow().AddSeconds(seconds);
        var outputs = new Queue<ConvergerOutput>(converger.Wake());
        for (var turn = 0; outputs.TryDequeue(out var output); turn++)
        {
            Assert.True(turn < 500, "the group is never what it should be");
            if (output is ConvergerOutput.StartTimer && _time.GetUtcNow() >= end)
                return;
            foreach (var next in await DoAsync(converger, register, output))
                outputs.Enqueue(next);
        }
    }

    private async Task<IReadOnlyList<ConvergerOutput>> DoAsync(Converger converger, ModelRegister register, ConvergerOutput output)
    {
        switch (output)
        {
            case ConvergerOutput.Claim:
                return converger.OnRecord(register.Claim());
            case ConvergerOutput.Read:
                return converger.OnRecord(register.Read());
            case ConvergerOutput.MarkDirty mark:
                return converger.OnRecord(register.MarkDirty(mark.Epoch));
            case ConvergerOutput.RecordVictims victims:
                return converger.OnRecord(register.RecordVictims(victims));
            case ConvergerOutput.Settle settle:
                return converger.OnRecord(register.Settle(settle));
            case ConvergerOutput.Fence fence:
                return converger.OnFenced(await _cloud.FenceAsync(Group, fence.Epoch, Cancel));
            case ConvergerOutput.Gather gather:
                var listing = await ServerInventory.ReadAsync(_cloud, Group, gather.Known, Cancel);
                return converger.OnGathered(listing with { AtMs = null }, _time.GetUtcNow().ToUnixTimeMilliseconds());
            case ConvergerOutput.Execute { Step: PlanStep.Create create } execute:
                return converger.OnStepEnded(create, await _cloud.CreateAsync(Group, execute.Epoch, create.Order, Cancel));
            case ConvergerOutput.Execute { Step: PlanStep.Delete delete } execute:
                return converger.OnStepEnded(delete, await _cloud.DeleteAsync(Group, execute.Epoch, delete.Server.Id, Cancel));
            case ConvergerOutput.Execute { Step: PlanStep.Disown disown } execute:
                return converger.OnStepEnded(disown, await _cloud.DisownAsync(Group, execute.Epoch, disown.Server.Id, Cancel));
            case ConvergerOutput.StartTimer timer:
                _time.Advance(timer.Delay);
                return converger.OnTimer(timer.Number);
            default:
                throw new InvalidOperationException($"{output} was not expected");
        }
    }
}
