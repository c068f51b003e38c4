using ActorDist.Cluster.Backups;
using ActorDist.Lab.Soak.Workloads;
using ActorDist.Testbed.Clients;
using ActorDist.Testbed.Cloud;
using ActorDist.Testbed.Processes;

namespace ActorDist.SimulationHost.Checks;

/// <summary>The end of both runbooks: clients resend their scaling requests, and the operator releases the groups.</summary>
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

        var oldGroups = before.Select(entry => entry.Group).ToHashSet(StringComparer.Ordinal);
        var later = (await cloud.LedgerAsync(group: null, CancellationToken.None)).Skip(before.Count);
        if (later.FirstOrDefault(entry => entry.Action is "created" or "deleted" && oldGroups.Contains(entry.Group)) is { } early)
            return $"{early.Group} {early.Action} the server {early.Server} before 'backup finish'";

        // Force the finish, because the other workloads do not resend their requests and their groups may shrink.
        await node.CallAsync(async (IBackups backups) =>
        {
            await backups.FinishRestoreAsync(force: true, CancellationToken.None);
            return true;
        });
        foreach (var group in requests.GroupBy(request => request.GroupId, StringComparer.Ordinal))
        {
            if (await UntilNoProblemAsync(() => CompareAsync(group.Key, group.Sum(request => request.Change))) is { } problem)
                return problem;
        }

        return null;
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
        var (created, deleted) = (ledger.Count(entry => entry.Action is "created"), ledger.Count(entry => entry.Action is "deleted"));
        return (group.State.DesiredCapacity, group.State.ActiveCapacity, created, deleted) == (size, size, size, 0)
            ? null
            : $"the requests for {name} add up to {size}, but it has {group.State.ActiveCapacity} of {group.State.DesiredCapacity} servers. "
                + $"The cloud created {created} and deleted {deleted}";
    }
}
