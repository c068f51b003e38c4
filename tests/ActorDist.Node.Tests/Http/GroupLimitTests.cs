using ActorDist.Autoscale.Cloud;
using ActorDist.Autoscale.Convergence.Converging;
using ActorDist.Autoscale.Convergence.Running;
using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Requests;
using Xunit;

namespace ActorDist.Node.Tests.Http;

public sealed class GroupLimitTests
{
    private readonly InMemoryGroups _registers = new();
    private readonly ScalingGroups _groups;
    private readonly RegisterGroupRecords _records;

    public GroupLimitTests()
    {
        _groups = new(_registers, _registers, TimeProvider.System);
        _records = new(_registers, new LedgerSettlement(_registers), TimeProvider.System);
    }

    [Fact]
    public async Task Deleted_groups_do_not_shorten_a_survey()
    {
        var (gone, kept) = (await CreateAsync("a"), await CreateAsync("b"));
        await _groups.DecideAsync(gone, key: null, stamp => new GroupCommand.Delete(stamp, Force: true));
        Assert.Equal(RecordOutcome.Gone, (await _records.ReadAsync(gone)).Outcome);
        Assert.Equal(kept, Assert.Single(await _groups.SurveyAsync(1)).Key);
    }

    [Fact]
    public async Task A_server_stays_protected_if_the_cloud_has_more_servers_than_a_group_stores()
    {
        var group = await CreateAsync("a");
        await ReportAsync(group, ["db"]);
        await _groups.DecideAsync(group, key: null, stamp => new GroupCommand.Protect(stamp, ["db"], IsProtected: true));
        var reply = await ReportAsync(group, [.. Enumerable.Range(0, GroupLimits.MaxServers).Select(i => $"s{i}"), "db"]);
        Assert.Equal("db", Assert.Single(reply.Goal!.Protected));
    }

    private async Task<string> CreateAsync(string tenant) => (await _groups.CreateAsync(
        tenant, key: null, new GroupConfiguration("web", 0, 0, 10, DeletionOrder.OldestFirst, []), "{}"u8.ToArray(), [])).Group;

    private async Task<RecordReply> ReportAsync(string group, string[] ids)
    {
        var state = (await _groups.SurveyAsync(10)).Single(one => string.Equals(one.Key, group, StringComparison.Ordinal)).Value;
        CloudServer[] servers = [.. ids.Select(id => new CloudServer(id, ServerStatus.Active, id, CreatedMs: 1, LaunchVersion: 1))];
        return await _records.SettleAsync(group, new(state.Fence, state.DirtyVersion, servers, [], IsConverged: true));
    }
}
