using ActorDist.Autoscale.Doors;
using ActorDist.Autoscale.Groups;
using ActorDist.Cluster.Backups;
using ActorDist.Testbed.Cloud;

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

        // Not every request is resent, so groups may differ from the cloud in either direction.
        var steady = await SteadyGroupsAsync();
        await node.CallAsync(async (IBackups backups) =>
        {
            await ((BackupClient)backups).FinishRestoreAsync(adopts: true, report: null, CancellationToken.None);
            return true;
        });
        if (await checkWorkloads() is { } problem)
            return problem;

        foreach (var group in steady)
        {
            var (state, servers) = (await ReadAsync(group), (await cloud.ServersAsync(group, CancellationToken.None)).Count);
            if (state is null || (state.Desired != servers && state.Servers.Items.Count(server => server.IsProtected) <= state.Desired))
                return $"{group} requires {state?.Desired} servers after adopting {servers}";
        }

        return (await ChangesAsync()).FirstOrDefault(entry => steady.Contains(entry.Group)) is { } late
            ? $"{late.Group} {late.Action} the server {late.Server}, although the operator adopted the running servers"
            : null;
    }

    private async Task<IEnumerable<LedgerEntry>> ChangesAsync() =>
        (await cloud.LedgerAsync(group: null, CancellationToken.None)).Skip(before.Count)
            .Where(entry => entry.Action is "created" or "deleted");

    private Task<GroupState?> ReadAsync(string group) => node.CallAsync((ScalingGroups groups) => groups.ReadAsync(group));

    /// <summary>The groups that have no reason of their own to change a server: a schedule, a deletion or an unhealthy server.</summary>
    private async Task<SortedSet<string>> SteadyGroupsAsync()
    {
        var steady = new SortedSet<string>(StringComparer.Ordinal);
        foreach (var group in await node.CallAsync((ScalingGroups groups) => groups.ListAllAsync()))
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
