using System.Diagnostics;

namespace ActorDist.Testbed.Processes;

/// <summary>Starts, inspects and signals processes. All platform differences are behind this class.</summary>
internal abstract class ProcessTable
{
    /// <summary>If this variable is 1, Linux uses the portable table too. All commands for one cluster must use the same table.</summary>
    public const string PortableVariable = "ACTORDIST_PORTABLE_PROCESSES";

    /// <summary>The simulator replaces it, so that a test of node processes also runs in virtual time.</summary>
    public static ProcessTable Current { get; set; } =
        OperatingSystem.IsLinux() && Environment.GetEnvironmentVariable(PortableVariable) is not "1"
            ? new LinuxProcessTable()
            : new PortableProcessTable();

    /// <summary>Starts a program that outlives this process.</summary>
    /// <returns>Its identity, or null if it is gone already, and a function that reads its exit code after it has ended.</returns>
    public virtual (ProcessIdentity? Identity, Func<int> ExitCode) Start(string executable, string[] arguments, string outputFile) =>
        StartReal(executable, arguments, outputFile, prepare: null);

    /// <summary>Like <see cref="Start"/>, with its own environment or working directory. The simulator cannot run such a program.</summary>
    public (ProcessIdentity? Identity, Func<int> ExitCode) StartReal(
        string executable, string[] arguments, string outputFile, Action<ProcessStartInfo>? prepare)
    {
        var process = DetachedProcess.Start(executable, arguments, outputFile, prepare);
        return (Find(process.Id), ExitCode);

        int ExitCode()
        {
            // It has ended, so this only waits until the runtime has collected its exit code.
            process.WaitForExit();
            return process.ExitCode;
        }
    }

    /// <inheritdoc cref="ProcessIdentity.Of"/>
    public virtual ProcessIdentity? Find(int pid) => throw new NotSupportedException($"{GetType().Name} has no process IDs.");

    /// <inheritdoc cref="ProcessIdentity.State"/>
    public abstract char? StateOf(ProcessIdentity process);

    /// <inheritdoc cref="ProcessIdentity.Send"/>
    public abstract bool Send(ProcessIdentity process, Signal signal);

    /// <summary>Delays each fsync that the process begins from now on.</summary>
    public virtual void DelaySyncs(ProcessIdentity process, TimeSpan delay) =>
        throw new NotSupportedException("Only the syncs of a simulated process can be delayed.");

    /// <summary>Fills the disk of the process, or frees it.</summary>
    public virtual void SetDiskFull(ProcessIdentity process, bool isFull) =>
        throw new NotSupportedException("Only the disk of a simulated process can be filled.");
}
