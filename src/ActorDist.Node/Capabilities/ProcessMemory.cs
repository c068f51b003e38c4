using ActorDist.Cluster.Backups;
using ActorDist.Cluster.Crdts.Recovery;
using ActorDist.Cluster.Faults.Control;
using ActorDist.Cluster.Health;
using ActorDist.Cluster.Registers.OldCopies;

namespace ActorDist.Node.Capabilities;

/// <summary>The state that capabilities carry from one actor system of a process to the next.</summary>
internal sealed class ProcessMemory
{
    private readonly FaultMemory _faults = new();
    private readonly AdmissionMemory _admission = new();
    private readonly RestoreMemory _restore = new();
    private readonly DiskTrend _disk = new();
    private readonly RightsMemory _rights = new();

    /// <summary>How often the node has ended its actor system to start another. Failed attempts to start it are not counted.</summary>
    public long Returns { get; private set; }

    public void CountReturn() => Returns++;

    public IServiceCollection AddTo(IServiceCollection services) => services
        .AddSingleton(this)
        .AddSingleton(_faults)
        .AddSingleton(_admission)
        .AddSingleton(_restore)
        .AddSingleton(_disk)
        .AddSingleton(_rights);
}
