using System.ComponentModel;
using System.Runtime.InteropServices;

namespace ActorDist.Testbed.Processes;

/// <summary>Uses /proc and kill(2). It starts no helper processes, which would delay faults and disturb benchmarks.</summary>
internal sealed class LinuxProcessTable : ProcessTable
{
    private const int NoSuchProcess = 3;

    public override ProcessIdentity? Find(int pid) => ProcStat.Read(pid) is { } stat ? new ProcessIdentity(pid, stat.StartTicks) : null;

    public override char? StateOf(ProcessIdentity process) =>
        ProcStat.Read(process.Pid) is { HasEnded: false } stat && stat.StartTicks == process.StartTicks ? stat.State : null;

    public override bool Send(ProcessIdentity process, Signal signal) => Kill(process.Pid, signal);

    /// <summary>Signals the process group that a process leads. Returns false if there is none.</summary>
    public static bool SendToGroup(ProcessIdentity leader, Signal signal) => Kill(-leader.Pid, signal);

    private static bool Kill(int pid, Signal signal)
    {
        if (NativeKill(pid, (int)signal) == 0)
            return true;
        var error = Marshal.GetLastPInvokeError();
        return error == NoSuchProcess ? false : throw new Win32Exception(error, $"Signal {signal} to process {pid} was refused");
    }

    [DllImport("libc", EntryPoint = "kill", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int NativeKill(int pid, int signal);
}
