using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Runtime.Versioning;
using Microsoft.Win32.SafeHandles;

namespace ActorDist.Testbed.Processes;

/// <summary>The Windows equivalents of SIGSTOP, SIGCONT and SIGTERM.</summary>
[SupportedOSPlatform("windows")]
internal static class WindowsProcesses
{
    private const int CtrlBreak = 1;

    /// <summary>Stops at the first running thread, because every signal waits for this check.</summary>
    public static bool IsSuspended(Process process) =>
        process.Threads.Cast<ProcessThread>().Select(SuspendCount).OfType<int>().DefaultIfEmpty().All(count => count > 0);

    public static bool Send(Process process, Signal signal)
    {
        // Send Ctrl+Break in place of SIGTERM, because the .NET host shuts down on it. It reaches only a process group on the sender's
        // console.
        if (signal == Signal.Terminate)
            return GenerateConsoleCtrlEvent(CtrlBreak, process.Id);

        // Do not suspend twice. Windows counts suspensions, so that would require a second resume.
        if (signal == Signal.Stop && IsSuspended(process))
            return true;
        var status = signal == Signal.Stop ? NtSuspendProcess(process.SafeHandle) : NtResumeProcess(process.SafeHandle);
        return status >= 0 ? true : throw new Win32Exception($"NTSTATUS 0x{status:X8}");
    }

    /// <summary>Null if the thread has exited. Wine reports this count, but not <see cref="ProcessThread.WaitReason"/>.</summary>
    private static int? SuspendCount(ProcessThread thread)
    {
        const int QueryInformation = 0x40, ThreadSuspendCount = 35;
        using var handle = OpenThread(QueryInformation, inherit: false, thread.Id);
        return !handle.IsInvalid && NtQueryInformationThread(handle, ThreadSuspendCount, out var count, sizeof(int), out _) >= 0 ? count : null;
    }

    [DllImport("kernel32.dll")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static extern SafeWaitHandle OpenThread(int access, bool inherit, int id);

    [DllImport("ntdll.dll")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static extern int NtQueryInformationThread(SafeWaitHandle thread, int kind, out int value, int size, out int written);

    [DllImport("kernel32.dll")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static extern bool GenerateConsoleCtrlEvent(int controlEvent, int processGroup);

    [DllImport("ntdll.dll")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static extern int NtSuspendProcess(SafeProcessHandle process);

    [DllImport("ntdll.dll")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static extern int NtResumeProcess(SafeProcessHandle process);
}
