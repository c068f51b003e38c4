using ActorDist.Cluster.Backups;
using ActorDist.Lab.Runs;
using ActorDist.Lab.Simulation.WholeNode;
using ActorDist.Simulation;
using ActorDist.Simulation.Networking;
using ActorDist.Testbed.Processes;

namespace ActorDist.SimulationHost;

/// <summary>Carries out scheduled faults, and records the observed effect of each.</summary>
internal sealed class FaultInjector(IReadOnlyList<SimulatedNode> nodes, Operator @operator, BackupOperator backups, RunRecorder run)
{
    /// <summary>How long a fault waits for its nodes to run, and how much longer it lasts if it has had no effect yet.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(90);
    private static readonly TimeSpan RepairTimeout = TimeSpan.FromSeconds(120);
    private static readonly TimeSpan TrapTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    // One operator does one thing at a time. Other faults overlap with it freely.
    private readonly SemaphoreSlim _operatorTurn = new(0);

    public async Task RunAsync(ClusterPlan plan)
    {
        var faults = Task.WhenAll(plan.Faults.Select(InjectAsync));
        if (plan.GrowsFromOne)
        {
            // The single replica gets some data first.
            await SleepAsync(1);
            await @operator.RepairAsync(RepairTimeout);
        }

        _operatorTurn.Release();
        await faults;
    }

    private async Task InjectAsync(ScheduledFault fault)
    {
        await SleepAsync(fault.At);
        var byOperator = fault.Kind >= ClusterFault.RemoveReplica;
        if (byOperator)
            await _operatorTurn.WaitAsync();
        var targets = nodes.Where(node => fault.Nodes.Contains(node.Name, StringComparer.Ordinal)).ToList();
        if (fault.Kind is ClusterFault.Kill)
            await UntilRequestIsAppliedAsync([.. targets.Select(node => node.Trap).OfType<RequestTrap>()]);
        if (await UntilAsync(() => targets.TrueForAll(node => node.Machine.IsRunning)))
        {
            Console.WriteLine($"FAULT {fault}");
            run.FaultBegan($"{fault}", $"{fault}", ShapeOf(fault));
            var effect = await ApplyAsync(fault, targets);
            run.FaultsEnded($"{fault}", effect);
            Console.WriteLine($"HEALED {fault}: {effect}");
        }
        else
        {
            run.FaultNotMade($"{fault}", "its nodes were not running");
        }

        if (byOperator)
        {
            // A cluster that stays broken is reported by the liveness check at the end of the run.
            await @operator.RepairAsync(RepairTimeout);
            _operatorTurn.Release();
        }
    }

    private static async Task UntilRequestIsAppliedAsync(List<RequestTrap> traps)
    {
        traps.ForEach(trap => trap.IsArmed = true);
        await Polling.UntilAsync(() => traps.Count == 0 || traps.Exists(trap => trap.HasCaught), TrapTimeout, CancellationToken.None);
        traps.ForEach(trap => trap.IsArmed = false);
    }

    private FaultShape ShapeOf(ScheduledFault fault)
    {
        var others = nodes.Select(node => node.Name).Except(fault.Nodes, StringComparer.Ordinal);
        var outgoing = fault.Nodes.SelectMany(_ => others, (from, to) => (From: from, To: to));
        return fault.Kind switch
        {
            ClusterFault.Partition => FaultShape.OfLinks("cut", outgoing.Concat(outgoing.Select(link => (link.To, link.From)))),
            ClusterFault.OneWayPartition => FaultShape.OfLinks("cut", outgoing),
            ClusterFault.Delay => FaultShape.OfLinks("slow", outgoing),
            ClusterFault.Pause => new FaultShape("paused", fault.Nodes),
            _ => new FaultShape(fault.Kind >= ClusterFault.RemoveReplica ? "operator" : fault.KindName, fault.Nodes),
        };
    }

    private static Task SleepAsync(double seconds) => Task.Delay(TimeSpan.FromSeconds(seconds), CancellationToken.None);

    private static Task<bool> UntilAsync(Func<bool> condition) =>
        Polling.UntilAsync(_ => Task.FromResult(condition()), Grace, Interval, CancellationToken.None);

    /// <summary>Applies a fault to each part, waits until it has lasted long enough and a counter has moved, and undoes it.</summary>
    private static async Task<string?> HoldAsync<T>(
        ScheduledFault fault, List<T> parts, Action<T> apply, Action<T> undo, Func<T, long> counter, string counted)
    {
        var before = parts.Sum(counter);
        parts.ForEach(apply);
        await SleepAsync(fault.For);
        var hadEffect = await UntilAsync(() => parts.Sum(counter) > before);
        parts.ForEach(undo);
        return hadEffect ? $"{parts.Sum(counter) - before} {counted}" : null;
    }

    private static Task<string?> HoldDownAsync(ScheduledFault fault, List<SimulatedNode> targets, Action<SimulatedNode> end) => HoldAsync(
        fault, targets, end + (node => node.HeldDown++), node => node.HeldDown--, node => node.Machine.IsRunning ? 0 : 1, "processes ended");

    private static async Task<string> StutterAsync(ScheduledFault fault, List<Machine> machines)
    {
        var (period, pauses) = (fault.Amount + Interval.TotalSeconds, 0);
        for (; pauses * period <= fault.For && machines.Shuffle().FirstOrDefault(machine => machine.IsRunning) is { } next; pauses++)
        {
            next.Pause(TimeSpan.FromSeconds(fault.Amount));
            await SleepAsync(period);
        }

        return $"{pauses} pauses";
    }

    private async Task<string?> ApplyAsync(ScheduledFault fault, List<SimulatedNode> targets)
    {
        var amount = TimeSpan.FromSeconds(fault.Amount);
        var machines = targets.ConvertAll(node => node.Machine);
        var disks = machines.ConvertAll(machine => machine.Disk);
        var others = nodes.Except(targets).Select(node => node.Machine).ToList();
        var outgoing = Links(machines, others);
        switch (fault.Kind)
        {
            case ClusterFault.Partition or ClusterFault.OneWayPartition:
                var blocked = fault.Kind == ClusterFault.Partition ? [.. outgoing, .. Links(others, machines)] : outgoing;
                return await HoldAsync(fault, blocked, link => link.Block(), link => link.Unblock(), link => link.Packets, "packets were held back");
            case ClusterFault.Delay:
                return await HoldAsync(fault, outgoing, link => link.Delay += amount, link => link.Delay -= amount, link => link.Packets, "packets were delayed");
            case ClusterFault.Pause:
                machines.ForEach(machine => machine.Pause(TimeSpan.FromSeconds(fault.For)));
                await SleepAsync(fault.For);
                return "the scheduler ran no step of the paused processes";
            case ClusterFault.Stutter:
                return await StutterAsync(fault, machines);
            case ClusterFault.Kill:
                return await HoldDownAsync(fault, targets, node => node.Machine.Kill());
            case ClusterFault.Stop:
                return await HoldDownAsync(fault, targets, node => node.Terminate());
            case ClusterFault.PowerLoss:
                return await HoldDownAsync(fault, targets, node => run.Observed($"{fault}", $"{node.Name} lost {node.Machine.LosePower()} unsynced sectors"));
            case ClusterFault.FullDisk:
                return await HoldAsync(fault, disks, disk => disk.Fillers++, disk => disk.Fillers--, disk => disk.FullReports, "times a node found its disk full");
            case ClusterFault.SlowDisk:
                return await HoldAsync(fault, disks, disk => disk.SyncDelay += amount, disk => disk.SyncDelay -= amount, disk => disk.Syncs, "syncs were slow");
            case ClusterFault.ClockStep:
                return await HoldAsync(
                    fault, machines, each => each.ClockOffset += amount, each => each.ClockOffset -= amount, each => each.ClockReads, "clock readings were wrong");
            case ClusterFault.RemoveReplica:
                var removal = await @operator.ChangeReplicasAsync(new { Remove = fault.Nodes });
                await SleepAsync(fault.For);
                return removal;
            case ClusterFault.CancelChange:
                var change = @operator.ChangeReplicasAsync(new { Remove = fault.Nodes });
                await SleepAsync(Random.Shared.NextDouble() / 5);
                return $"{await @operator.ChangeReplicasAsync(new { Cancel = true })}; {await change}";
            case ClusterFault.ReplaceMachines:
                return await ReplaceAsync(targets, amount);
            case ClusterFault.Backup:
                return await backups.SaveAsync(targets[0]);
            case ClusterFault.Restore:
                var saved = await backups.SaveAsync(targets[0]);
                await SleepAsync(fault.For);
                return saved is null ? null : await backups.RestoreAsync(targets[0], new RestoreOptions());
            default:
                var loss = HoldDownAsync(fault, targets, node => node.Machine.LosePower());
                disks.ForEach(disk => disk.Wipe());
                if (fault.Kind == ClusterFault.RemoveWrongReplica)
                    run.Observed($"{fault}", await @operator.ChangeReplicasAsync(new { Remove = (string[])[others.Shuffle().First().Name] }));
                return await loss;
        }

        static List<Link> Links(List<Machine> senders, List<Machine> receivers) => [.. senders.SelectMany(_ => receivers, Network.Between)];
    }

    private async Task<string> ReplaceAsync(List<SimulatedNode> targets, TimeSpan clockError)
    {
        List<Machine> replaced = [];
        foreach (var node in targets)
        {
            if (await @operator.RepairAsync(RepairTimeout) is not null || !await @operator.RetireAsync(node))
                continue;
            node.Terminate();
            await UntilAsync(() => !node.Machine.IsRunning);
            node.Machine.LosePower();
            node.Machine.Disk.Wipe();
            node.Machine.ClockOffset += clockError;
            replaced.Add(node.Machine);
        }

        await @operator.RepairAsync(RepairTimeout);
        replaced.ForEach(machine => machine.ClockOffset -= clockError);
        return $"{replaced.Count} machines were replaced, and {targets.Count - replaced.Count} removals were not confirmed";
    }
}
