using System.Net;
using System.Text.Json.Nodes;
using ActorDist.Autoscale.Cloud;
using ActorDist.Autoscale.Convergence.Running;
using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Palettes;
using ActorDist.Autoscale.Requests;
using ActorDist.Cluster.Registers;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace ActorDist.Node.Tests.Http;

/// <summary>A group with nothing left to do can still differ from its desired size.</summary>
[Slow]
[Collection<OnRunningNode>]
public sealed class GroupStatusSpec(RunningNode node)
{
    private const string Reason = "3 surplus servers are protected";

    private static readonly string[] ServerIds = ["a", "b", "c"];

    /// <summary>The commands that take a group, but do not show its size. A new command must be listed here, or name the reason.</summary>
    private static readonly string[] OtherCommands =
        ["submit", "load", "launch", "set-launch", "policy", "execute", "converge", "pause", "resume", "servers"];

    /// <summary>The same for the routes that read a group.</summary>
    private static readonly string[] OtherRoutes = ["/config", "/launch", "/policies", "/servers"];

    private readonly string _tenant = $"t{Guid.NewGuid():N}";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private ScalingGroups Groups => node.Services.GetRequiredService<ScalingGroups>();

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Every_command_says_that_protection_holds_a_group_above_its_size(bool isForTerminal)
    {
        await CreateProtectedAsync();
        var lines = AutoscalePalette.Definition.Commands
            .Where(command => command.Arguments.Any(argument => argument.Name is "group"))
            .Select(command => command.Name)
            .Except(OtherCommands, StringComparer.Ordinal)
            .Select(name => $"autoscale {name} -g {_tenant}/web")
            .Append($"autoscale groups -t {_tenant} --long");

        foreach (var line in lines)
        {
            var text = (await node.PbmAsync(line, isForTerminal)).GetProperty("msg").GetString()!;
            Assert.True(text.Contains("servers are protected", StringComparison.Ordinal), $"{line}: {text}");
            Assert.DoesNotContain("converged", text.Split('\n')[^1], StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Every_route_says_that_protection_holds_a_group_above_its_size()
    {
        await CreateProtectedAsync();
        var paths = RouteWalk.RequestsOf(node.Routes)
            .Where(request => request.Method == HttpMethod.Get)
            .Select(request => request.RequestUri!.OriginalString)
            .Where(path => path.StartsWith("/v1.0/x/groups", StringComparison.Ordinal))
            .Where(path => !OtherRoutes.Any(other => path.Contains(other, StringComparison.Ordinal)))
            .Select(path => path.Replace("/v1.0/x/", $"/v1.0/{_tenant}/", StringComparison.Ordinal))
            .Select(path => path.Replace("/groups/x", "/groups/web", StringComparison.Ordinal))
            .Append("/cluster/groups");

        foreach (var path in paths)
        {
            var body = await node.Http.GetStringAsync(path, Cancel);
            Assert.True(body.Contains(Reason, StringComparison.Ordinal), $"{path}: {body}");
        }

        var state = JsonNode.Parse(await node.Http.GetStringAsync($"/v1.0/{_tenant}/groups/web/state", Cancel))!["group"]!;
        Assert.Equal(("ACTIVE", 3), ((string?)state["status"], (int?)state["protectedSurplus"]));
    }

    [Fact]
    public async Task A_rejected_deletion_names_the_protection()
    {
        await CreateProtectedAsync();

        using var reply = await node.Http.DeleteAsync($"/v1.0/{_tenant}/groups/web", Cancel);

        var error = JsonNode.Parse(await reply.Content.ReadAsStringAsync(Cancel))!["error"]!;
        Assert.Equal((HttpStatusCode.Forbidden, "GroupNotEmptyError"), (reply.StatusCode, (string?)error["type"]));
        Assert.Contains("3 servers are protected", (string?)error["details"], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_group_with_a_suspended_server_is_not_shown_as_converged()
    {
        var group = await CreateAsync(size: 3);
        await ReportAsync(group, id => id is "c" ? ServerStatus.Suspended : ServerStatus.Active);

        var state = await node.PbmAsync($"autoscale state -g {group}");

        Assert.EndsWith("| only 2 of 3 servers run", state.GetProperty("msg").GetString(), StringComparison.Ordinal);
    }

    private async Task<string> CreateAsync(int size) =>
        (await Groups.CreateAsync(_tenant, key: null, Sized(size), "{}"u8.ToArray(), [])).Group;

    private static GroupConfiguration Sized(int size) => new("web", CooldownSeconds: 0, size, size, DeletionOrder.OldestFirst, []);

    private async Task CreateProtectedAsync()
    {
        var group = await CreateAsync(size: 3);
        await ReportAsync(group, _ => ServerStatus.Active);
        await Groups.DecideAsync(group, key: null, stamp => new GroupCommand.Protect(stamp, ServerIds, IsProtected: true));
        await Groups.DecideAsync(group, key: null, stamp => new GroupCommand.Configure(stamp, Sized(0)));
        await ReportAsync(group, _ => ServerStatus.Active);
    }

    /// <summary>Ends a round that had nothing left to do.</summary>
    private async Task ReportAsync(string group, Func<string, ServerStatus> status)
    {
        var consensus = node.Services.GetRequiredService<IConsensus>();
        var records = new RegisterGroupRecords(consensus, new LedgerSettlement(consensus), TimeProvider.System);
        var state = (await Groups.ReadAsync(group))!;
        CloudServer[] servers = [.. ServerIds.Select(id => new CloudServer(id, status(id), id, CreatedMs: 1, LaunchVersion: 1))];
        var reply = await records.SettleAsync(group, new(state.Fence, state.DirtyVersion, servers, [], IsConverged: true));
        Assert.False(reply.Goal!.IsDirty);
    }
}
