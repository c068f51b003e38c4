namespace ActorDist.Simulation.Scheduling;

/// <summary>One run of a program. Work items, timers, threads and sockets belong to the process that created them.</summary>
internal sealed class SimulatedProcess(Machine machine)
{
    private static int Count;

    public int Id { get; } = Count++;

    public Machine Machine => machine;

    public string Name => machine.Name;

    public bool HasEnded { get; set; }

    /// <summary>The number of overlapping pauses.</summary>
    public int Pauses { get; set; }

    /// <summary>The steps that became due while it was paused.</summary>
    public List<Step> Deferred { get; } = [];

    public int QueuedWorkItems { get; set; }
}
