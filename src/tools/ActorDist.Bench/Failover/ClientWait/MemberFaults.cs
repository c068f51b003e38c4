using ActorDist.Harness.Links;
using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Failover.ClientWait;

/// <summary>The faults of the client-wait benchmark. Each is the same for ActorDist and etcd.</summary>
internal sealed class MemberFaults(IWaitedCluster cluster, NamespaceLinks links, CancellationToken cancellation)
{
    public const int Members = 3;

    private const string SlowDiskName = "slow disk";
    private const string SlowLinkName = "slow link";
    private const string MildlySlowDisk = "mildly slow disk";
    private const string MildlySlowLink = "mildly slow link";
    private const string SlowClientPath = "slow path to the client";
    private const string Kill = "kill";
    private const string Pause = "pause";
    private const string Isolation = "isolation";
    private const string Isolations = "one isolation after another";

    private static readonly TimeSpan SyncDelay = TimeSpan.FromMilliseconds(400);
    private static readonly TimeSpan LinkDelay = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan MildSyncDelay = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan MildLinkDelay = TimeSpan.FromMilliseconds(30);
    private static readonly TimeSpan ShortFault = TimeSpan.FromSeconds(5);

    /// <summary>Longer than ActorDist's failover in the production profile.</summary>
    private static readonly TimeSpan LongFault = TimeSpan.FromSeconds(20);

    /// <summary>An isolated node has lost its membership by then.</summary>
    private static readonly TimeSpan Turn = TimeSpan.FromSeconds(12);

    private static readonly TimeSpan SupervisorInterval = TimeSpan.FromMilliseconds(100);

    private static readonly string[] SlowFaults = [SlowDiskName, SlowLinkName, MildlySlowDisk, MildlySlowLink, SlowClientPath];

    /// <summary>The slow faults come first, because a restarted member would be cold for their rates.</summary>
    public static IReadOnlyList<string> Names { get; } = [.. SlowFaults, Kill, Pause, Isolation, Isolations];

    public static bool IsSlow(string fault) => SlowFaults.Contains(fault, StringComparer.Ordinal);

    /// <summary>Makes a member slow while a measurement runs.</summary>
    public Task SlowDownAsync(string fault, int victim, Func<Task> meanwhile) => fault switch
    {
        SlowDiskName => SlowDisk.RunAsync(cluster.ProcessOf(victim), SyncDelay, meanwhile),
        MildlySlowDisk => SlowDisk.RunAsync(cluster.ProcessOf(victim), MildSyncDelay, meanwhile),
        SlowLinkName => SlowLink.RunAsync(MachineOf(victim), _ => LinkDelay, meanwhile),
        MildlySlowLink => SlowLink.RunAsync(MachineOf(victim), _ => MildLinkDelay, meanwhile),
        _ => SlowLink.RunAsync(MachineOf(victim), frame => SlowLink.IsOfClients(frame) ? LinkDelay : TimeSpan.Zero, meanwhile),
    };

    /// <summary>Runs one of the other faults to its end.</summary>
    public Task BreakAsync(string fault, int victim) => fault switch
    {
        Kill => SignalAsync(victim, Signal.Kill, ShortFault),
        Pause => SignalAsync(victim, Signal.Stop, LongFault),
        Isolation => IsolateAsync(victim, LongFault),
        _ => IsolateEachAsync(victim),
    };

    /// <summary>Restarts the members that end during this time.</summary>
    public async Task SuperviseAsync(TimeSpan duration)
    {
        var end = Task.Delay(duration, cancellation);
        using var timer = new PeriodicTimer(SupervisorInterval);
        while (await timer.WaitForNextTickAsync(cancellation) && !end.IsCompleted)
            cluster.Supervise();
    }

    private static string MachineOf(int member) => $"n{member + 1}";

    private async Task SignalAsync(int victim, Signal signal, TimeSpan duration)
    {
        var process = cluster.ProcessOf(victim);
        if (!process.Send(signal))
            throw new ClusterException($"The member of {cluster.Name} on {MachineOf(victim)} ended before its fault.");

        await Task.Delay(duration, cancellation);
        process.Send(Signal.Kill);
    }

    /// <summary>The clients still reach the isolated member. No supervisor runs, so the result does not depend on restarts.</summary>
    private async Task IsolateAsync(int victim, TimeSpan duration)
    {
        string[] others = [.. Enumerable.Range(0, Members).Where(member => member != victim).Select(MachineOf)];
        await links.BreakAsync(new LinkFault.Partition([MachineOf(victim)], others), cancellation);
        await Task.Delay(duration, cancellation);
        if (await links.HealAsync(cancellation) is null)
            throw new ClusterException($"The isolation of {MachineOf(victim)} dropped no packet.");
    }

    private async Task IsolateEachAsync(int first)
    {
        for (var turn = 0; turn < Members; turn++)
            await IsolateAsync((first + turn) % Members, Turn);
    }
}
