namespace ActorDist.Simulation.Scheduling;

/// <summary>One run of a program. Work items, timers, threads and sockets belong to the process that created them.</summary>
internal sealed class SimulatedProcess(Machine machine)
{
    private static int Count;

    public int Id { get; } = Count++;

    public Machine Machine => machine;

    public string Name => machine.Name;

    public bool HasEnded { get; set; }

    /// <summary>Its steps are deferred until this virtual time.</summary>
    public TimeSpan PausedUntil { get; set; }

    public int QueuedWorkItems { get; set; }
}
