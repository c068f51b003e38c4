using ActorDist.Harness.Runs;
using ActorDist.NodeVerification.Simulation.WholeNode;
using ActorDist.NodeVerification.Soak;
using ActorDist.NodeVerification.Workloads;

namespace ActorDist.SimulationHost.Faults;

/// <summary>The simulated back end of the fault catalogue. It carries out a plan's faults, and records the observed effect of each.</summary>
internal sealed class FaultInjector(ClusterPlan plan, IReadOnlyList<SimulatedNode> nodes, Operator @operator, BackupOperator backups, WorkloadPlace place)
    : IFaultBackEnd
{
    /// <summary>In a burst, clients work this many times faster than in the soak.</summary>
    private const int BurstFactor = 6;

    private readonly RunRecorder _run = place.Run;
    private readonly MachineFaults _machines = new(nodes, place.Faults);

    // One operator does one thing at a time. Other faults overlap with it freely.
    private readonly SemaphoreSlim _operatorTurn = new(0);

    /// <summary>Marks a replica change as in progress. It is disposed once the operator has repaired the cluster.</summary>
    private IDisposable? _change = plan.GrowsFromOne ? place.Faults.BeginReplicaChange() : null;
    private double? _think = plan.Think;
    private long? _began;
    private int _injected;

    /// <summary>Starts with the schedule. The fault phase lasts at least until it ends.</summary>
    public required Func<Task> Alongside { get; init; }

    public TimeSpan ProgressTimeout => Operator.RecoveryTimeout;

    /// <summary>The time until a client's next step, given its pace in the soak.</summary>
    public TimeSpan Pause(TimeSpan usual)
    {
        var now = (_run.Now - _began) / 1e9 ?? 0;
        var untilBurst = plan.Bursts.Where(burst => burst.At + burst.For > now).Min(burst => (double?)burst.At - now) ?? double.MaxValue;
        return TimeSpan.FromSeconds(Math.Min(_think ?? usual.TotalSeconds, Math.Max(0, untilBurst) + (usual.TotalSeconds / BurstFactor)));
    }

    public async Task InjectAsync(Func<Func<bool>> watch, CancellationToken stop)
    {
        _began = _run.Now;
        var bursts = plan.Bursts.Select(burst => MachineFaults.SleepAsync(burst.At + burst.For));
        var faults = Task.WhenAll([.. plan.Faults.Select(InjectAsync), .. bursts, Alongside()]);
        if (plan.GrowsFromOne)
        {
            // The single replica gets some data first.
            await MachineFaults.SleepAsync(1);
            await RepairAsync();
        }

        _operatorTurn.Release();
        await faults;
        // Speed up slow clients, which would take long to show that each kind of operation works again.
        _think = _think > 1 ? 1 : _think;
    }

    public async Task HealAsync(CancellationToken cancellation)
    {
        await @operator.RequireHealthyAsync();
        EndChange();
    }

    /// <summary>Injects a fault now, and ends it when <paramref name="during"/> has finished.</summary>
    public async Task ApplyAsync(ScheduledFault fault, Func<Task> during)
    {
        var (id, targets) = ($"{++_injected}", _machines.Targets(fault));
        Console.WriteLine($"FAULT {fault.Label}");
        _run.FaultBegan(id, fault.Label, _machines.ShapeOf(fault));
        using var window = fault.IsOrdinaryLatency ? null : place.Faults.Begin(fault.Nemesis.Name, [.. fault.Nodes]);
        var traps = targets.Where(_ => fault.Nemesis.IsOfLinks).Select(node => node.Trap).OfType<RequestTrap>().ToList();
        traps.ForEach(trap => trap.LinkFaults++);
        var effect = await (fault.IsByOperator
            ? new OperatorActions(nodes, @operator, backups, _machines).ApplyAsync(fault, targets, during)
            : _machines.ApplyAsync(fault, during));
        traps.ForEach(trap => trap.LinkFaults--);
        _run.FaultsEnded(id, effect);
        Console.WriteLine($"HEALED {fault.Label}: {effect}");
    }

    private async Task InjectAsync(ScheduledFault fault)
    {
        await MachineFaults.SleepAsync(fault.At);
        if (fault.IsByOperator)
            await _operatorTurn.WaitAsync();
        if (fault.IsByOperator && fault.Nemesis.Name is not ("backup" or "restore"))
            _change ??= place.Faults.BeginReplicaChange();
        var targets = _machines.Targets(fault);
        await CrashTiming.AwaitAsync(fault, targets);
        if (await MachineFaults.UntilAsync(() => targets.TrueForAll(node => node.Machine.IsRunning)))
            await ApplyAsync(fault, () => MachineFaults.SleepAsync(fault.For));
        else
            _run.FaultNotMade(fault.Label, "its nodes were not running");
        if (!fault.IsByOperator)
            return;
        await RepairAsync();
        _operatorTurn.Release();
    }

    /// <summary>Tries to repair the cluster. A failure is not reported here, but after all faults have ended.</summary>
    private async Task RepairAsync()
    {
        if (await @operator.RepairAsync(OperatorActions.RepairTimeout) is null)
            EndChange();
    }

    private void EndChange() => Interlocked.Exchange(ref _change, value: null)?.Dispose();
}
