using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.Groups;
using ActorDist.Cluster.Backups;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Harness.Cloud;
using ActorDist.NodeVerification.Workloads;

namespace ActorDist.SimulationHost.Checks;

/// <summary>The end of both runbooks: the operator adopts the servers that run.</summary>
/// <param name="node">A node of the new cluster.</param>
/// <param name="cloud">The cloud, which has outlived the old cluster.</param>
/// <param name="before">Its ledger when the old cluster was lost.</param>
internal sealed class RestoredGroupsCheck(SimulatedNode node, CloudClient cloud, IReadOnlyList<LedgerEntry> before)
{
    /// <summary>Adopts the servers, runs the workloads' checks, and then checks all groups. Returns the violation, or null.</summary>
    public async Task<string?> RunAsync(Func<Task<string?>> checkWorkloads)
    {
        if ((await ChangesAsync()).FirstOrDefault() is { } early)
            return $"{early.Group} {early.Action} the server {early.Server} before 'backup finish'";
        var known = before.Select(entry => entry.Group).ToHashSet(StringComparer.Ordinal);
        if ((await EntriesAsync()).FirstOrDefault(entry => known.Contains(entry.Group) && IsNewEpoch(entry)) is { } fence)
            return $"{fence.Group} was fenced before 'backup finish', which would stop a cluster that still runs";

        // Not every request is resent, so groups may differ from the cloud in either direction.
        var steady = await SteadyGroupsAsync();
        var held = await Task.WhenAll((await ListAsync()).Select(async group => (Group: group, State: await ReadAsync(group))));
        await node.CallAsync(async (IBackups backups) =>
        {
            await ((BackupClient)backups).FinishRestoreAsync(FinishMode.Adopt, report: null, CancellationToken.None);
            return true;
        });
        var problem = await held.FirstViolationAsync(each => CompareAsync(each.Group, each.State))
            ?? await held.FirstViolationAsync(each => CheckOwnerAsync(each.Group))
            ?? await checkWorkloads();
        if (problem is not null)
            return problem;

        foreach (var group in steady)
        {
            var (state, servers) = (await ReadAsync(group), await CountAsync(group));
            if (state is null || (state.Desired != servers && state.Servers.Items.Count(server => server.IsProtected) <= state.Desired))
                return $"{group} requires {state?.Desired} servers after adopting {servers}";
        }

        return (await ChangesAsync()).FirstOrDefault(entry => steady.Contains(entry.Group)) is { } late
            ? $"{late.Group} {late.Action} the server {late.Server}, although the operator adopted the running servers"
            : null;
    }

    /// <summary>A group that stayed on hold matches the cloud too, so each must show that it starts a server.</summary>
    public async Task<string?> GrowAsync() => (await Task.WhenAll((await SteadyGroupsAsync()).Select(async group =>
    {
        if (await ReadAsync(group) is not { IsPaused: false })
            return null;
        var size = await CountAsync(group) + 1;
        await node.CallAsync((ScalingGroups groups) => groups.DecideAsync(group, key: null, stamp => new GroupCommand.Adopt(stamp, size)));
        return await WorkloadPlace.EventuallyAsync(
            async () => await CountAsync(group) == size ? null : $"{group} does not grow to {size} servers after 'backup finish'");
    }))).OfType<string>().FirstOrDefault();

    /// <summary>The parts of a group that neither an adoption nor a schedule changes.</summary>
    private static string Describe(GroupState group) =>
        $"{group.Configuration.Name}{(group.IsPaused ? ", paused," : "")} with the policies "
        + $"[{string.Join(", ", group.Policies.Where(each => each.Draft.Schedule is null).Select(each => each.Draft.Name))}]";

    /// <summary>The models have checked the group on hold. Its adoption must keep that definition and the protections.</summary>
    private async Task<string?> CompareAsync(string group, GroupState? held)
    {
        if (held is null or { Status: GroupStatus.Deleting })
            return null;
        if (await ReadAsync(group) is not { } adopted)
            return $"{group} disappeared during the adoption";
        if (held.Servers.Items.Any(server => server.IsProtected && adopted.Servers.Find(server.Id) is { IsProtected: false }))
            return $"the adoption removed the protection of a server of {group}";
        var (expected, actual) = (Describe(held), Describe(adopted));
        return expected.Equals(actual, StringComparison.Ordinal) ? null : $"the adoption changed {group} from {expected} to {actual}";
    }

    private async Task<IEnumerable<string>> ListAsync() => await node.CallAsync((ScalingGroups groups) => groups.ListAllAsync());

    private async Task<int> CountAsync(string group) => (await cloud.ServersAsync(group, CancellationToken.None)).Count;

    private async Task<string?> CheckOwnerAsync(string group)
    {
        var cluster = await node.CallAsync((ReplicaEngine engine) => Task.FromResult(engine.Cluster));
        var servers = await cloud.ServersAsync(group, CancellationToken.None);
        return servers.FirstOrDefault(server => !string.Equals(server.OwnerCluster, cluster, StringComparison.Ordinal)) is { } foreign
            ? $"the server {foreign.Id} of {group} still belongs to cluster {foreign.OwnerCluster} after 'backup finish'"
            : null;
    }

    /// <summary>A delayed fence of the lost cluster may still arrive, but only a restore makes the epoch jump.</summary>
    private bool IsNewEpoch(LedgerEntry entry) => entry.Action is "fenced"
        && entry.Epoch > before.Where(old => string.Equals(old.Group, entry.Group, StringComparison.Ordinal)).Max(old => old.Epoch) + 1000;

    private async Task<IEnumerable<LedgerEntry>> EntriesAsync() =>
        (await cloud.LedgerAsync(group: null, CancellationToken.None)).Skip(before.Count);

    private async Task<IEnumerable<LedgerEntry>> ChangesAsync() =>
        (await EntriesAsync()).Where(entry => entry.Action is "created" or "deleted");

    private Task<GroupState?> ReadAsync(string group) => node.CallAsync((ScalingGroups groups) => groups.ReadAsync(group));

    /// <summary>The groups that have no reason of their own to change a server: a schedule, a deletion or an unhealthy server.</summary>
    private async Task<SortedSet<string>> SteadyGroupsAsync()
    {
        var steady = new SortedSet<string>(StringComparer.Ordinal);
        foreach (var group in await ListAsync())
        {
            if (await ReadAsync(group) is { Status: not GroupStatus.Deleting } state
                && state.Policies.All(policy => policy.Draft.Schedule is null)
                && (await cloud.ServersAsync(group, CancellationToken.None)).All(server =>
                    server.Status is "ACTIVE" && state.Servers.Find(server.Id) is null or { Doom: ServerDoom.None }))
            {
                steady.Add(group);
            }
        }

        return steady;
    }
}
