using ActorDist.Cluster.Backups;
using ActorDist.NodeVerification.Soak;
using ActorDist.NodeVerification.Workloads;
using ActorDist.Testbed.Processes;

namespace ActorDist.SimulationHost.Checks;

/// <summary>Destroys the cluster and follows a runbook to get it back, while clients keep writing and asking for a lock.</summary>
internal sealed class DisasterCheck(
    IReadOnlyList<SimulatedNode> nodes,
    Operator @operator,
    DiskAudit disks,
    WorkloadPlace place,
    IReadOnlyList<(string Name, ISoakWorkload Clients)> workloads)
{
    private static readonly TimeSpan Lease = TimeSpan.FromSeconds(4);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(200);

    /// <summary>Restores the latest backup to empty disks. Returns the violation, or null.</summary>
    public async Task<string?> RestoreAsync(BackupOperator backups)
    {
        disks.Writes.Clear();
        disks.Writes.AddRange(backups.Required);
        var problem = backups.Violation ?? await RunAsync(survivor: null, isLast: true, async () =>
        {
            foreach (var node in nodes.Where(node => !node.IsSpare))
                (node.AwaitsRestore, node.IsInService) = (true, true);
            if (await backups.RestoreAsync(nodes[0], new RestoreOptions { DryRun = true }) is null)
                return null;
            var point = backups.Point! with { Restored = place.Run.Now };
            return await backups.RestoreAsync(nodes[1], new RestoreOptions()) is null ? null : point;
        });
        problem ??= await RunWorkloadsAsync(round: 2);
        return problem is null ? null : $"restore: {problem}";
    }

    /// <summary>Runs <c>actordist recover</c> on the only remaining disk. Returns the violation, or null.</summary>
    public async Task<string?> RecoverAsync(SimulatedNode survivor)
    {
        // With more replicas than copies, one disk has only some quorum objects. The models cannot know which, so read the disk.
        var hasAllObjects = place.Faults.Replicas <= QuorumDisks.Copies;
        disks.Writes.RemoveAll(write =>
            write.Store == DiskAudit.Store.Quorum && !hasAllObjects && DiskAudit.Holds(survivor, write) is false);

        // The replicas have converged, so the one disk has everything else.
        var lost = place.Run.Now;
        var problem = await RunAsync(survivor, isLast: nodes.All(node => place.Faults.Latest("backup", node.Name) == 0), async () =>
        {
            survivor.IsInService = await survivor.RecoverAsync();
            if (!survivor.IsInService || await @operator.RepairAsync(Operator.RecoveryTimeout, addReplicas: false) is not null)
                return null;
            return new RestorePoint(lost, place.Run.Now)
            {
                ObjectsUntil = hasAllObjects ? lost : 0,
                Missing = [.. nodes.Where(node => node != survivor).Select(node => node.Name)],
                Restored = lost,
            };
        });
        problem ??= await RunWorkloadsAsync(round: 1);
        return problem is null ? null : $"recover: {problem}";
    }

    /// <summary>Checks all workloads at once, or the restored leases of one would end while another one waits.</summary>
    private async Task<string?> CheckAllAsync(Func<ISoakWorkload, Task<string?>> check)
    {
        var violations = await Task.WhenAll(workloads.Where(each => each.Clients != disks).Select(async each =>
            await check(each.Clients) is { } violation ? $"{each.Name}: {violation.TrimEnd('.')}." : null));
        return violations.Any(each => each is not null) ? string.Join(' ', violations.OfType<string>()) : null;
    }

    /// <summary>Runs all workloads again and compares the replicas.</summary>
    private async Task<string?> RunWorkloadsAsync(int round)
    {
        // Another seed gives the workloads new keys.
        var again = SoakWorkloads.Create(
            workloads.Select(each => each.Name).Where(name => name is not DiskAudit.Name),
            place with { Seed = place.Seed ^ (round << 20), KeepsGroups = false });
        var run = new WorkloadRun(new NoFaults(@operator), again, place.Run, Console.WriteLine);
        await run.RunAsync(CancellationToken.None);
        return again.Select(each => each.Clients.Violation(place.Checks) is { } wrong ? $"{each.Name}: {wrong}" : null)
            .OfType<string>().FirstOrDefault()
            ?? run.Stuck ?? run.Trouble ?? await ReplicaCheck.RunAsync([.. nodes.Where(node => !node.IsSpare)]);
    }

    private async Task<string?> RunAsync(SimulatedNode? survivor, bool isLast, Func<Task<RestorePoint?>> runbook)
    {
        var oldToken = await LockAsync();
        var lostObject = survivor is null ? null : new QuorumDisks([.. nodes.Where(node => !node.IsSpare)]).WatchObjects(survivor);
        var change = place.Faults.BeginReplicaChange();
        foreach (var node in nodes)
        {
            node.IsInService = false;
            node.Machine.LosePower();
            if (node != survivor)
                node.LoseDisk();
        }

        // Let the lost cluster's in-flight calls reach the cloud before reading its ledger.
        await Task.Delay(Interval, CancellationToken.None);
        var groups = new RestoredGroupsCheck(nodes[0], place.Cloud!.Client, await place.Cloud.Client.LedgerAsync(group: null, CancellationToken.None));
        using var stop = new CancellationTokenSource();
        var (writing, locking) = (disks.RunAsync(stop.Token), LockAsync());
        if (await runbook() is not { } point)
            return "the runbook failed. See nodes.log";
        foreach (var node in nodes)
            node.IsInService = true;
        await @operator.RequireHealthyAsync();
        await stop.CancelAsync();
        var problem = await CheckAllAsync(workload => workload.ResumeAsync(point));
        await writing;
        if (await locking is var newToken && newToken <= oldToken)
            return $"the lost cluster issued the fencing token {oldToken}, and the new one {newToken}";
        problem ??= await disks.CheckRestoredAsync(point)
            ?? await WorkloadPlace.EventuallyAsync(() => Task.FromResult(lostObject?.Invoke()));
        change.Dispose();
        problem ??= await groups.RunAsync(() => CheckAllAsync(workload => workload.CheckRestoredAsync(point)));
        // A restore may follow a recovery, and its models would not know the added servers.
        return problem ?? (isLast ? await groups.GrowAsync() : null);
    }

    private async Task<long> LockAsync()
    {
        long? token = null;
        await Polling.UntilAsync(async _ => (token = await TryAsync(new RecipeEndpoint(place.Nodes.Shuffle().First()))) is not null, Operator.RecoveryTimeout, Interval, CancellationToken.None);
        return token ?? throw new ClusterException("no node granted a lock");

        static async Task<long?> TryAsync(RecipeEndpoint node) => await node.OpenAsync(Lease) is { } session
            && await node.DoAsync("lock/disaster", "acquire", new { session, WaitMs = 2000 }) is (_, { IsOk: true } grant) ? grant.Token : null;
    }

    private sealed class NoFaults(Operator @operator) : IFaultBackEnd
    {
        public TimeSpan ProgressTimeout => Operator.RecoveryTimeout;

        public Task InjectAsync(Func<Func<bool>> watch, CancellationToken stop) => Task.CompletedTask;

        public Task HealAsync(CancellationToken cancellation) => @operator.RequireHealthyAsync();
    }
}
