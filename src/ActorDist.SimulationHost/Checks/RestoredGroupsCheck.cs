using ActorDist.Autoscale.Doors;
using ActorDist.Autoscale.Groups;
using ActorDist.Cluster.Backups;
using ActorDist.Lab.Soak.Workloads;
using ActorDist.Testbed.Clients;
using ActorDist.Testbed.Cloud;
using ActorDist.Testbed.Processes;
using GroupState = ActorDist.Autoscale.Groups.GroupState;

namespace ActorDist.SimulationHost.Checks;

/// <summary>The end of both runbooks: clients resend their scaling requests, and the operator adopts the servers that run.</summary>
/// <param name="node">A node of the new cluster.</param>
/// <param name="cloud">The cloud, which has outlived the old cluster.</param>
/// <param name="before">Its ledger when the old cluster was lost.</param>
internal sealed class RestoredGroupsCheck(SimulatedNode node, CloudClient cloud, IReadOnlyList<LedgerEntry> before)
{
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    /// <summary>Resends the requests and checks the groups. Returns the violation, or null.</summary>
    public async Task<string?> RunAsync(IReadOnlyList<ScalingRequest> requests)
    {
        foreach (var request in requests)
        {
            if (await UntilNoProblemAsync(() => ResendAsync(request)) is { } problem)
                return problem;
        }

        if ((await ChangesAsync()).FirstOrDefault() is { } early)
            return $"{early.Group} {early.Action} the server {early.Server} before 'backup finish'";

        // The other workloads do not resend their requests, so their groups may differ from the cloud in either direction.
        var steady = await SteadyGroupsAsync();
        await node.CallAsync(async (IBackups backups) =>
        {
            await ((BackupClient)backups).FinishRestoreAsync(adopts: true, report: null, CancellationToken.None);
            return true;
        });
        foreach (var group in requests.GroupBy(request => request.GroupId, StringComparer.Ordinal))
        {
            if (await UntilNoProblemAsync(() => CompareAsync(group.Key, group.Sum(request => request.Change))) is { } problem)
                return problem;
        }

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

    private static Task<string?> UntilNoProblemAsync(Func<Task<string?>> check) =>
        Polling.UntilNoProblemAsync(check, WorkloadPlace.Convergence, Interval, CancellationToken.None);

    private async Task<string?> ResendAsync(ScalingRequest request) =>
        await node.Client.SubmitAsync(request, RequestTimeout, CancellationToken.None) is { Outcome: not SubmitOutcome.Executed } reply
            ? $"{node.Name} does not execute the resent request {request.RequestId}: {reply.Error}"
            : null;

    private async Task<string?> CompareAsync(string name, int size)
    {
        if (await node.Client.GroupAsync(name, CancellationToken.None) is not { } group)
            return $"{name} does not exist after its requests were resent";
        var ledger = await cloud.LedgerAsync(group.Key, CancellationToken.None);
        var (created, deleted) =
            (ledger.Count(entry => entry.Action is "created" or "adopted"), ledger.Count(entry => entry.Action is "deleted"));
        return (group.State.DesiredCapacity, group.State.ActiveCapacity, created, deleted) == (size, size, size, 0)
            ? null
            : $"the requests for {name} add up to {size}, but it has {group.State.ActiveCapacity} of {group.State.DesiredCapacity} servers. "
                + $"The cloud created or moved {created} and deleted {deleted}";
    }
}
