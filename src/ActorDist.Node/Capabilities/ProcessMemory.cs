using ActorDist.Cluster.Backups;
using ActorDist.Cluster.Faults.Control;
using ActorDist.Cluster.Registers.OldCopies;

namespace ActorDist.Node.Capabilities;

/// <summary>The state that capabilities carry from one actor system of a process to the next.</summary>
internal sealed class ProcessMemory
{
    private readonly FaultMemory _faults = new();
    private readonly AdmissionMemory _admission = new();
    private readonly RestoreMemory _restore = new();

    public IServiceCollection AddTo(IServiceCollection services) =>
        services.AddSingleton(_faults).AddSingleton(_admission).AddSingleton(_restore);
}
