using ActorDist.Cluster.Backups;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Nemeses.Disks;
using ActorDist.NodeVerification.Simulation.WholeNode;
using ActorDist.Testbed.Processes;
using Microsoft.Extensions.DependencyInjection;

namespace ActorDist.SimulationHost.Faults;

/// <summary>Faults that an operator causes or must repair. The caller restores the replica set afterwards.</summary>
internal sealed class OperatorActions(IReadOnlyList<SimulatedNode> nodes, Operator @operator, BackupOperator backups, MachineFaults machines)
{
    public static readonly TimeSpan RepairTimeout = TimeSpan.FromSeconds(120);

    /// <summary>Returns the observed effect, or null if there was none.</summary>
    public async Task<string?> ApplyAsync(ScheduledFault fault, List<SimulatedNode> targets, Func<Task> during)
    {
        switch (fault.Nemesis.Name)
        {
            case "shrink" or "grow":
                var changed = await UntilChangedAsync(
                    () => @operator.ChangeReplicasAsync(
                        fault.Nemesis.Name is "grow" ? new { Add = fault.Nodes } : new { Remove = fault.Nodes }));
                await during();
                return changed;
            case "cancel-change":
                return await UntilChangedAsync(async () =>
                {
                    var change = @operator.ChangeReplicasAsync(new { Remove = fault.Nodes });
                    await MachineFaults.SleepAsync(Random.Shared.NextDouble() / 5);
                    return $"{await @operator.ChangeReplicasAsync(new { Cancel = true })}; {await change}";
                });
            case "replace":
                return await ReplaceAsync(targets, TimeSpan.FromSeconds(fault.Amount));
            case "backup":
                return await backups.SaveAsync(targets[0]);
            case "restore":
                var saved = await backups.SaveAsync(targets[0]);
                await during();
                return saved is null ? null : await backups.RestoreAsync(targets[0], new RestoreOptions());
            case "wipe":
                return await MachineFaults.HoldDownAsync(during, targets, node => node.LoseDisk());
            case "wipe-alone":
                targets.ForEach(node => node.LoseDisk());
                return await machines.ApplyAsync(fault with { Kind = "cut" }, during);
            case "remove-wrong-replica":
                var loss = MachineFaults.HoldDownAsync(during, targets, node => node.LoseDisk());
                var healthy = nodes.Where(node => !node.IsSpare).Except(targets).Shuffle().Take(1).Select(node => node.Name).ToList();
                return $"{await @operator.ChangeReplicasAsync(new { Remove = healthy })}; {await loss}";
            case "damaged-log":
                return await DamageAsync(targets[0]);
            default:
                throw new NotSupportedException($"The fault '{fault.Kind}' has no simulated back end.");
        }
    }

    /// <summary>Repeats a request until a replica knows a newer replica set, because a rejected change has no effect.</summary>
    private async Task<string?> UntilChangedAsync(Func<Task<string>> request)
    {
        if (!await MachineFaults.UntilAsync(() => Epoch() > 0))
            return null;
        var (before, answer) = (Epoch(), "");
        return await Polling.UntilAsync(TryAsync, RepairTimeout, TimeSpan.FromSeconds(1), CancellationToken.None) ? answer : null;

        async Task<bool> TryAsync(CancellationToken cancellation)
        {
            answer = await request();
            return Epoch() > before;
        }

        long Epoch() => nodes.Max(node => (long?)node.Services?.GetRequiredService<ReplicaEngine>().Replica?.Configuration.Epoch) ?? 0;
    }

    private static async Task<string?> DamageAsync(SimulatedNode node)
    {
        StorageJournal? journal = null;
        if (!await MachineFaults.UntilAsync(() => node.Storage is not null && (journal = StorageJournal.In(node.DataFolder)) is not null))
            return null;
        node.Machine.Kill();
        journal!.Damage();
        // This fault damages a disk at rest. A later power loss must not undo it, or make it look like a torn write.
        node.Machine.Disk.WriteBack();
        (node.IsDamaged, var refusals) = (true, node.Refusals);
        await MachineFaults.UntilAsync(() => node.Refusals > refusals || node.Storage is not null);
        if (node.Storage is not null)
            throw new UnsafeNodeException($"{node.Name} started although {journal.Name}, which held acknowledged writes, is damaged");
        node.LoseDisk();
        return node.Refusals > refusals ? $"{node.Name} refused to start on the damaged {journal.Name}" : null;
    }

    private async Task<string?> ReplaceAsync(List<SimulatedNode> targets, TimeSpan clockError)
    {
        List<SimulatedNode> replaced = [];
        foreach (var node in targets)
        {
            if (!await Polling.UntilAsync(_ => RetireAsync(node), RepairTimeout, TimeSpan.FromSeconds(1), CancellationToken.None))
                continue;
            node.Terminate();
            await MachineFaults.UntilAsync(() => !node.Machine.IsRunning);
            node.LoseDisk();
            machines.ShiftClock(node.Machine, clockError);
            replaced.Add(node);
        }

        await @operator.RepairAsync(RepairTimeout);
        replaced.ForEach(node => machines.ShiftClock(node.Machine, -clockError));
        return replaced.Count == 0 ? null
            : $"{replaced.Count} machines were replaced, and {targets.Count - replaced.Count} removals were not confirmed";

        async Task<bool> RetireAsync(SimulatedNode node) =>
            await @operator.RepairAsync(RepairTimeout) is null && await @operator.RetireAsync(node);
    }
}
