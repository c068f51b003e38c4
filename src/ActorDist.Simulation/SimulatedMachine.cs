using System.Net;
using ActorDist.Simulation.Isolation;
using ActorDist.Simulation.Networking;
using ActorDist.Simulation.Running;

namespace ActorDist.Simulation;

/// <summary>A computer in a simulation, with its own address, host name, clock and files. An unhandled exception on it fails the seed.</summary>
public sealed class SimulatedMachine
{
    private SimulatedProgram? _program;

    /// <summary>Creates a machine that runs nothing yet.</summary>
    /// <param name="name">Its host name, which all machines can resolve.</param>
    /// <exception cref="InvalidOperationException">The caller does not run in a simulation.</exception>
    public SimulatedMachine(string name)
        : this(new Machine(RequireNew(name)) { HasOwnStatics = true })
    {
    }

    internal SimulatedMachine(Machine machine)
    {
        (Inner, Address) = (machine, Network.Attach(machine));
        machine.Folder = machine.HasOwnStatics ? $"{machine.Files}/app" : Simulator.WorkingDirectory;
        // Mount the whole working directory, to cover temporary folders that the test passes to the program.
        machine.Disk.Mount(Simulator.WorkingDirectory);
        if (machine.HasOwnStatics)
            Content.Copy(Content.Build, machine.Folder);
    }

    /// <summary>The host name.</summary>
    public string Name => Inner.Name;

    /// <summary>10.0.1.1 for the first machine, 10.0.1.2 for the second, and so on.</summary>
    public IPAddress Address { get; }

    /// <summary>Further DNS names. A name that several machines have resolves to all of them, like a headless service.</summary>
    public ICollection<string> Aliases => Inner.Aliases;

    /// <summary>The working directory and base directory of its programs. The files survive a restart.</summary>
    public string Folder => Inner.Folder!;

    /// <summary>True while its program is running or paused.</summary>
    public bool IsRunning => Inner.IsRunning;

    internal Machine Inner { get; }

    /// <summary>Powers the machine on and starts a program. The call does not wait for it to listen.</summary>
    /// <exception cref="InvalidOperationException">A program is already running.</exception>
    public void Start(SimulatedProgram program)
    {
        ArgumentNullException.ThrowIfNull(program);
        Start(program, program.Main);
    }

    /// <summary>Starts the last program again, unless it is running.</summary>
    public void Restart()
    {
        if (!IsRunning)
            Start(_program ?? throw new InvalidOperationException($"{Name} has no program yet. Call Start first."));
    }

    /// <summary>Sends SIGTERM. A .NET host then shuts down gracefully, and a program without a handler ends.</summary>
    public void Stop()
    {
        Timeline.Add(Name, "gets SIGTERM");
        Inner.Terminate();
    }

    /// <summary>Ends the program like SIGKILL. Its connections close, and its files keep all writes.</summary>
    public void Kill()
    {
        Timeline.Add(Name, "is killed");
        Inner.Kill();
    }

    /// <summary>Ends the program and drops or tears its unsynced writes. Peers hear nothing until the next start.</summary>
    public void LosePower() => Timeline.Add(Name, $"loses power (unsynced sectors lost: {Inner.LosePower()})");

    /// <summary>Stops all threads and timers, like SIGSTOP, until the result is disposed.</summary>
    public IDisposable Pause() =>
        IsRunning ? Begin("is paused", "resumes", Inner.Pause()) : throw new InvalidOperationException($"{Name} is not running.");

    /// <summary>Holds back all traffic to and from other machines until the result is disposed. The test still reaches it.</summary>
    public IDisposable PartitionFrom(params IEnumerable<SimulatedMachine> others) => PartitionFrom(others.Select(other => other.Inner));

    /// <summary>Adds a delay to each sync of a file until the result is disposed.</summary>
    public IDisposable SlowDisk(TimeSpan delay)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(delay, TimeSpan.Zero);
        Inner.Disk.SyncDelay += delay;
        return Begin($"has a slow disk ({delay.TotalMilliseconds:0} ms per sync)", "has a fast disk again", () => Inner.Disk.SyncDelay -= delay);
    }

    /// <summary>Rejects writes that grow a file until the result is disposed.</summary>
    public IDisposable FillDisk()
    {
        Inner.Disk.Fillers++;
        return Begin("has a full disk", "has free space again", () => Inner.Disk.Fillers--);
    }

    /// <summary>Sets the wall clock forward or back until the result is disposed. Timers and stopwatches are not affected.</summary>
    public IDisposable ShiftClock(TimeSpan offset)
    {
        Inner.ClockOffset += offset;
        return Begin($"has its clock shifted by {offset.TotalSeconds:0.###} s", "has its clock corrected", () => Inner.ClockOffset -= offset);
    }

    /// <inheritdoc/>
    public override string ToString() => Name;

    internal void Start(SimulatedProgram program, Func<Task> main)
    {
        Inner.Start(() =>
        {
            foreach (var (name, value) in program.Environment)
                Environment.SetEnvironmentVariable(name, value);
            Statics.EnterModule(program.Assembly);
            return main();
        });
        // A restart keeps the changes that the program has made to its files.
        if (!program.UsesTestContent && (program.Assembly, program.ContentRoot) != (_program?.Assembly, _program?.ContentRoot))
            Content.Overlay(program, Folder);
        (_program, Inner.Program) = (program, program.Assembly);
        Timeline.Add(Name, Timeline.Starts);
    }

    internal IDisposable PartitionFrom(IEnumerable<Machine> machines)
    {
        var others = machines.Where(other => other != Inner).ToList();
        var links = others.SelectMany(other => new[] { Network.Between(Inner, other), Network.Between(other, Inner) }).ToList();
        links.ForEach(link => link.Block());
        var names = string.Join(", ", others.Select(other => other.Name));
        return Begin($"is partitioned from {names}", $"reaches {names} again", () => links.ForEach(link => link.Unblock()));
    }

    private static string RequireNew(string name)
    {
        SimulatedWorld.RequireActive();
        return Uri.CheckHostName(name) == UriHostNameType.Dns && name is not "localhost" && Network.Resolve(name) is []
            ? name
            : throw new ArgumentException($"'{name}' is not a valid host name, or another machine has it.", nameof(name));
    }

    private ActiveFault Begin(string began, string ended, Action end)
    {
        Timeline.Add(Name, began);
        return new ActiveFault(() =>
        {
            Timeline.Add(Name, ended);
            end();
        });
    }

    private sealed class ActiveFault(Action end) : IDisposable
    {
        private Action? _end = end;

        public void Dispose() => Interlocked.Exchange(ref _end, null)?.Invoke();
    }
}
