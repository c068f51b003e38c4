using System.Net;
using System.Reflection;
using System.Runtime.InteropServices;
using ActorDist.Simulation.Disks;
using ActorDist.Simulation.Networking;
using ActorDist.Simulation.Running;
using ActorDist.Simulation.Scheduling;

namespace ActorDist.Simulation;

/// <summary>A simulated computer with a wall clock, a disk and at most one running process.</summary>
internal sealed class Machine(string name)
{
    private SimulatedProcess? _process;
    private TimeSpan _endedAt;

    /// <summary>An unhandled exception has ended the process.</summary>
    public Action<Exception> Crashed { get; init; } = e => Simulator.Stop($"Unhandled exception on {name}: {e}");

    /// <summary>The process has ended, for any reason.</summary>
    public Action? Ended { get; init; }

    /// <summary>The entry assembly of its processes.</summary>
    public Assembly? Program { get; set; } = Assembly.GetEntryAssembly();

    /// <summary>The machine's IP address, or null if it is reachable only as localhost.</summary>
    public IPAddress? Address { get; set; }

    public List<string> Aliases { get; } = [];

    public string HostName => Address is null ? "localhost" : name;

    public bool HasOwnStatics { get; init; }

    /// <summary>The parent of its home, content and temporary folders.</summary>
    public string Files => $"{Simulator.WorkingDirectory}/machines/{Address?.ToString() ?? name}";

    /// <summary>Its copy of the program's files, if it has one.</summary>
    public string? Folder { get; set; }

    /// <summary>The last line of its output that looks like an error.</summary>
    public string? LastError { get; set; }

    /// <summary>The machine that runs the calling code.</summary>
    public static Machine Current => Scheduler.Current.Machine;

    public string Name => name;

    public Disk Disk { get; } = new(name);

    /// <summary>The error of the wall clock. Monotonic clocks and timers do not see it.</summary>
    public TimeSpan ClockOffset { get; set; }

    /// <summary>How often the wall clock was read.</summary>
    public long ClockReads { get; set; }

    /// <summary>How many processes it has started.</summary>
    public int Starts { get; private set; }

    /// <summary>The total time between the end of a process and the start of the next.</summary>
    public TimeSpan Downtime { get; private set; }

    /// <summary>The process has ended by itself.</summary>
    public Action<Machine>? Exited { get; set; }

    public bool IsRunning => _process is { HasEnded: false };

    public bool IsPaused => _process is { HasEnded: false, Pauses: > 0 };

    public bool HasPower { get; private set; } = true;

    /// <summary>Powers the machine on and starts a process, which ends with its main function.</summary>
    public void Start(Func<Task> main)
    {
        if (IsRunning)
            throw new InvalidOperationException($"{name} is already running a process.");
        if (Starts++ > 0)
            Downtime += Scheduler.Now - _endedAt;
        Disk.Remount();
        HasPower = true;
        Network.Retransmit();
        _process = new SimulatedProcess(this) { Variables = { ["HOME"] = CreateHome(), ["HOSTNAME"] = HostName } };
        if (HasOwnStatics)
            _process.Variables["TMPDIR"] = Directory.CreateDirectory($"{Files}/tmp").FullName;
        Scheduler.After(TimeSpan.Zero, _process, new Action(() => _ = RunAsync(main)));
    }

    /// <summary>Runs an action in the process, as a signal handler would.</summary>
    public void Signal(Action handler) => Scheduler.After(TimeSpan.Zero, _process!, handler);

    /// <summary>Delivers SIGTERM, which ends the process unless a handler cancels it.</summary>
    public void Terminate()
    {
        if (!IsRunning)
            return;
        Signal(() =>
        {
            var signal = new PosixSignalContext(PosixSignal.SIGTERM);
            _process!.Terminating?.Invoke(signal);
            if (!signal.Cancel)
                Kill();
        });
    }

    /// <summary>Stops the process, like SIGSTOP. Its sockets still accept connections and data.</summary>
    /// <returns>The action that resumes it.</returns>
    public Action Pause()
    {
        var process = _process!;
        process.Pauses++;
        return () => Scheduler.Resume(process);
    }

    public void Pause(TimeSpan duration) => Scheduler.At(Scheduler.Now + duration, Pause());

    /// <summary>Ends the process like SIGKILL. Its sockets close, and its unsynced writes stay in the page cache.</summary>
    public void Kill()
    {
        if (!IsRunning)
            return;
        var isOwnExit = Scheduler.Current == _process;
        _endedAt = Scheduler.Now;
        Scheduler.End(_process!);
        Network.CloseSockets(_process!);
        SqliteHandles.Close(_process!);
        if (isOwnExit && Address is not null)
            Timeline.Add(name, "exits");
        Ended?.Invoke();
        if (isOwnExit)
            Exited?.Invoke(this);
    }

    /// <summary>Ends the process and drops or tears unsynced writes. Peers hear nothing until the next start.</summary>
    /// <returns>The number of written sectors that were lost.</returns>
    public int LosePower()
    {
        HasPower = false;
        Kill();
        return Disk.LoseUnsyncedWrites();
    }

    public void Crash(Exception exception)
    {
        Kill();
        Crashed(exception);
    }

    /// <summary>
    /// Creates the machine's own home folder. Keys that a program generates follow from the seed, so they must never reach the user's real
    /// one.
    /// </summary>
    private string CreateHome()
    {
        var home = $"{Files}/home";
        // Create this folder, because Environment.GetFolderPath returns an empty path for one that does not exist.
        Directory.CreateDirectory($"{home}/.local/share");
        Directory.CreateDirectory($"{home}/.config");
        return home;
    }

    private async Task RunAsync(Func<Task> main)
    {
        try
        {
            await main();
            Kill();
        }
        catch (Exception e)
        {
            Crash(e);
        }
    }
}
