using ActorDist.Harness.Runs;
using ActorDist.NodeVerification.Simulation.WholeNode;
using ActorDist.NodeVerification.Workloads;
using ActorDist.Simulation;
using ActorDist.Simulation.Networking;
using ActorDist.Testbed.Processes;

namespace ActorDist.SimulationHost.Faults;

/// <summary>Faults of simulated processes, links, disks and clocks. Each returns its observed effect, or null if it had none.</summary>
internal sealed class MachineFaults(IReadOnlyList<SimulatedNode> nodes, FaultWindows windows)
{
    private const double ThrottledBytesPerSecond = 64 * 1024;
    private const double JumpSeconds = 1.5;

    /// <summary>How long a fault waits for its nodes to run, and how much longer it lasts if it has had no effect yet.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(90);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    private string[] Names => [.. nodes.Select(node => node.Name)];

    public static Task SleepAsync(double seconds) => Task.Delay(TimeSpan.FromSeconds(seconds), CancellationToken.None);

    public static Task<bool> UntilAsync(Func<bool> condition) => UntilAsync(() => Task.FromResult(condition()));

    public static Task<bool> UntilAsync(Func<Task<bool>> condition) =>
        Polling.UntilAsync(_ => condition(), Grace, Interval, CancellationToken.None);

    public static Task<string?> HoldDownAsync(Func<Task> during, List<SimulatedNode> targets, Action<SimulatedNode> end) => HoldAsync(
        during, targets, end + (node => node.HeldDown++), node => node.HeldDown--, node => node.Machine.IsRunning ? 0 : 1, "processes ended");

    public List<SimulatedNode> Targets(ScheduledFault fault) => [.. fault.Nodes.Select(Node)];

    public FaultShape ShapeOf(ScheduledFault fault) => fault.Nemesis switch
    {
        { Shape: not null } => FaultShape.OfLinks("cut", Pairs(fault)),
        { Name: "delay" or "throttle" } => FaultShape.OfLinks("slow", Pairs(fault)),
        { Name: "pause" } => new FaultShape("paused", fault.Nodes),
        var other => new FaultShape(fault.IsByOperator ? "operator" : other.Name, fault.Nodes),
    };

    public void ShiftClock(Machine machine, TimeSpan by)
    {
        machine.ClockOffset += by;
        windows.SetClockError(machine.Name, machine.ClockOffset);
    }

    public async Task<string?> ApplyAsync(ScheduledFault fault, Func<Task> during)
    {
        var (targets, amount) = (Targets(fault), TimeSpan.FromSeconds(fault.Amount));
        var machines = targets.ConvertAll(node => node.Machine);
        var disks = machines.ConvertAll(machine => machine.Disk);
        var links = Pairs(fault).Select(pair => Network.Between(Node(pair.From).Machine, Node(pair.To).Machine)).ToList();
        switch (fault.Nemesis.Name)
        {
            case var name when fault.Nemesis.Shape is not null:
                using (name is "cut" or "isolate" ? windows.BeginPartition([.. targets.Select(node => node.Spec.Number - 1)]) : null)
                    return await HoldAsync(during, links, link => link.Block(), link => link.Unblock(), link => link.Packets, "packets were held back");
            case "delay":
                return await HoldAsync(during, links, link => link.Delay += amount, link => link.Delay -= amount, link => link.Packets, "packets were delayed");
            case "throttle":
                var throttles = links.ConvertAll(link => (Link: link, Delay: Throttle()));
                return await HoldAsync(
                    during, throttles, each => each.Link.Shaper += each.Delay, each => each.Link.Shaper -= each.Delay,
                    each => each.Link.Packets, "packets were throttled");
            case "reset":
                var reset = 0;
                return await UntilAsync(() => (reset = machines.Sum(Network.ResetConnections)) > 0) ? $"{reset} connections were reset" : null;
            case "pause":
                var resumes = machines.ConvertAll(machine => machine.Pause());
                await during();
                resumes.ForEach(resume => resume());
                return "the scheduler ran no step of the paused processes";
            case "stutter":
                return await StutterAsync(fault, machines);
            case "kill":
                return await HoldDownAsync(during, targets, node => node.Machine.Kill());
            case "restart" or "restart-alone":
                machines.ForEach(machine => machine.Kill());
                targets.ForEach(node => node.StartIfDue());
                return fault.Nemesis.IsOfLinks ? await ApplyAsync(fault with { Kind = "cut" }, during) : $"{targets.Count} processes ended";
            case "stop":
                return await HoldDownAsync(during, targets, node => node.Terminate());
            case "power-loss" or "blackout" or "torn-log":
                var sectors = 0;
                return await HoldDownAsync(during, targets, node => sectors += node.Machine.LosePower()) is { } ended ? $"{ended}, {sectors} unsynced sectors were lost" : null;
            case "full-disk":
                return await HoldAsync(during, disks, disk => disk.Fillers++, disk => disk.Fillers--, disk => disk.FullReports, "times a node found its disk full");
            case "slow-disk":
                return await HoldAsync(during, disks, disk => disk.SyncDelay += amount, disk => disk.SyncDelay -= amount, disk => disk.Syncs, "syncs were slow");
            case "skew" or "faketime":
                return await HoldAsync(during, machines, each => ShiftClock(each, amount), each => ShiftClock(each, -amount), each => each.ClockReads, "clock readings were wrong");
            case "jump":
                string? effect = null;
                for (var jump = 0; jump * JumpSeconds <= fault.For; jump++)
                    effect = await ApplyAsync(fault with { Kind = "skew", Amount = jump % 2 == 0 ? fault.Amount : -fault.Amount }, () => SleepAsync(JumpSeconds)) ?? effect;
                return effect;
            default:
                throw new NotSupportedException($"The fault '{fault.Kind}' has no simulated back end.");
        }
    }

    /// <summary>Applies a fault to each part, waits until it has lasted long enough and a counter has moved, and undoes it.</summary>
    private static async Task<string?> HoldAsync<T>(Func<Task> during, List<T> parts, Action<T> apply, Action<T> undo, Func<T, long> counter, string counted)
    {
        var before = parts.Sum(counter);
        parts.ForEach(apply);
        await during();
        var hadEffect = await UntilAsync(() => parts.Sum(counter) > before);
        parts.ForEach(undo);
        return hadEffect ? $"{parts.Sum(counter) - before} {counted}" : null;
    }

    private static async Task<string?> StutterAsync(ScheduledFault fault, List<Machine> machines)
    {
        var (period, pauses) = (fault.Amount + Interval.TotalSeconds, 0);
        for (; pauses * period <= fault.For && machines.Shuffle().FirstOrDefault(machine => machine.IsRunning) is { } next; pauses++)
        {
            next.Pause(TimeSpan.FromSeconds(fault.Amount));
            await SleepAsync(period);
        }

        return pauses == 0 ? null : $"{pauses} pauses";
    }

    private static Func<int, TimeSpan> Throttle()
    {
        var busyUntil = 0.0;
        return bytes =>
        {
            var now = Simulation.Scheduling.Scheduler.Now.TotalSeconds;
            busyUntil = Math.Max(busyUntil, now) + (bytes / ThrottledBytesPerSecond);
            return TimeSpan.FromSeconds(busyUntil - now);
        };
    }

    private SimulatedNode Node(string name) => nodes[NodeSpec.NumberOf(name) - 1];

    /// <summary>The links of the fault's shape, or else those from its nodes to the others.</summary>
    private IEnumerable<(string From, string To)> Pairs(ScheduledFault fault)
    {
        string[] others = [.. Names.Except(fault.Nodes, StringComparer.Ordinal)];
        return fault.Nemesis.Shape?.Invoke(fault.Nodes, others).Faults.SelectMany(each => each.On(Names))
            ?? fault.Nodes.SelectMany(_ => others, (from, to) => (from, to));
    }
}
