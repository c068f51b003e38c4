using ActorDist.NodeVerification.Simulation.WholeNode;
using ActorDist.Simulation;
using ActorDist.Simulation.Networking;
using ActorDist.Testbed.Processes;

namespace ActorDist.SimulationHost.Faults;

/// <summary>Waits for the moment at which a crash does the most harm. If none comes in time, the crash happens anyway.</summary>
internal static class CrashTiming
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(1);

    /// <summary>Prolongs each sync, so that polling notices it while it is still running.</summary>
    private static readonly TimeSpan SyncDelay = TimeSpan.FromMilliseconds(10);

    public static async Task AwaitAsync(ScheduledFault fault, List<SimulatedNode> targets)
    {
        var clients = Machine.Current;
        var aim = fault.Aim ?? fault.Nemesis.Name switch { "kill" => CrashAim.Request, "torn-log" => CrashAim.Sync, _ => (CrashAim?)null };
        if (aim == CrashAim.Request)
        {
            var traps = targets.Select(node => node.Trap).OfType<RequestTrap>().ToList();
            traps.ForEach(trap => trap.IsArmed = true);
            await Polling.UntilAsync(() => traps.Count == 0 || traps.Exists(trap => trap.HasCaught), Timeout, CancellationToken.None);
            traps.ForEach(trap => trap.IsArmed = false);
        }
        else if (aim is not null)
        {
            var before = Count();
            targets.ForEach(node => node.Machine.Disk.SyncDelay += SyncDelay);
            await Polling.UntilAsync(_ => Task.FromResult(Count() > before), Timeout, Interval, CancellationToken.None);
            targets.ForEach(node => node.Machine.Disk.SyncDelay -= SyncDelay);
        }

        long Count() => targets.Sum(node => aim == CrashAim.Sync ? node.Machine.Disk.Syncs : Network.Between(node.Machine, clients).Packets);
    }
}
