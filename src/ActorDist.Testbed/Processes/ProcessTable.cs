namespace ActorDist.Testbed.Processes;

/// <summary>Starts, inspects and signals Linux processes.</summary>
internal class ProcessTable
{
    /// <summary>The simulator replaces it, so that a test of node processes also runs in virtual time.</summary>
    public static ProcessTable Current { get; set; } = new();

    /// <summary>Starts a program that outlives this process.</summary>
    /// <returns>Its identity, or null if it is gone already, and a function that reads its exit code after it has ended.</returns>
    public virtual (ProcessIdentity? Identity, Func<int> ExitCode) Start(string executable, string[] arguments, string outputFile)
    {
        var process = DetachedProcess.Start(executable, arguments, outputFile);
        return (ProcessIdentity.Of(process.Id), ExitCode);

        int ExitCode()
        {
            // It has ended, so this only waits until the runtime has collected its exit code.
            process.WaitForExit();
            return process.ExitCode;
        }
    }

    /// <inheritdoc cref="ProcessIdentity.State"/>
    public virtual char? StateOf(ProcessIdentity process) =>
        ProcStat.Read(process.Pid) is { HasEnded: false } stat && stat.StartTicks == process.StartTicks ? stat.State : null;

    /// <inheritdoc cref="ProcessIdentity.Send"/>
    public virtual bool Send(ProcessIdentity process, Signal signal) => Signals.Send(process.Pid, signal);
}
