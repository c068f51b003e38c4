namespace ActorDist.Simulation.Scheduling;

/// <summary>An entry in the scheduler's queue.</summary>
/// <param name="process">Null for a step of the simulated hardware, which never blocks and is never paused.</param>
/// <param name="work">An <see cref="Action"/>, a thread pool work item, or the <see cref="RunPermit"/> of a thread to resume.</param>
internal sealed class Step(SimulatedProcess? process, object work)
{
    public SimulatedProcess? Process => process;

    /// <summary>Null after <see cref="Cancel"/>.</summary>
    public object? Work { get; private set; } = work;

    public void Cancel() => Work = null;
}
