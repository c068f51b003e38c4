using System.Collections;
using System.Runtime.InteropServices;

namespace ActorDist.Simulation.Scheduling;

/// <summary>One run of a program. Work items, timers, threads and sockets belong to the process that created them.</summary>
internal sealed class SimulatedProcess(Machine machine)
{
    private static int Count;

    public int Id { get; } = Count++;

    public Machine Machine => machine;

    public string Name => machine.Name;

    /// <summary>Its environment, which starts as a copy of its parent's.</summary>
    public Dictionary<string, string> Variables { get; } = Environment.GetEnvironmentVariables().Cast<DictionaryEntry>()
        .ToDictionary(each => (string)each.Key, each => (string)each.Value!, StringComparer.Ordinal);

    /// <summary>The execution context that its steps start with. See <see cref="Ownership"/>.</summary>
    public ExecutionContext? Context { get; set; }

    public string CurrentDirectory { get; set; } = machine.Folder ?? Simulator.WorkingDirectory;

    /// <summary>Its handlers of SIGTERM.</summary>
    public Action<PosixSignalContext>? Terminating { get; set; }

    public List<SafeHandle> NativeHandles { get; } = [];

    /// <summary>Its <see cref="Environment.ExitCode"/> while another process runs.</summary>
    public int ExitCode { get; set; }

    public bool HasEnded { get; set; }

    /// <summary>The number of overlapping pauses.</summary>
    public int Pauses { get; set; }

    /// <summary>The steps that became due while it was paused.</summary>
    public List<Step> Deferred { get; } = [];

    public int QueuedWorkItems { get; set; }
}
