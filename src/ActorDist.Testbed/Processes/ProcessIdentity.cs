using System.Globalization;
using System.Runtime.InteropServices;

namespace ActorDist.Testbed.Processes;

/// <summary>
/// Identifies a process by pid and start time. Pids are reused, so the start time prevents signalling an unrelated process.
/// </summary>
/// <param name="Pid">The process id.</param>
/// <param name="StartTicks">The start time, in a unit that the <see cref="ProcessTable"/> chooses.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct ProcessIdentity(int Pid, long StartTicks)
{
    /// <summary>The identity of the process that has this pid now, or null if none has.</summary>
    public static ProcessIdentity? Of(int pid) => ProcessTable.Current.Find(pid);

    /// <summary>The process's <see cref="ProcStat.State"/> letter, or null if it has exited.</summary>
    public char? State => ProcessTable.Current.StateOf(this);

    /// <summary>Whether the process has not ended.</summary>
    public bool IsAlive => State is not null;

    /// <summary>Memory that the process has in RAM, in MiB; null if it ended.</summary>
    public double? ResidentMebibytes => IsAlive ? PortableProcessTable.Read(Pid, process => process.WorkingSet64 / 1024.0 / 1024.0) : null;

    /// <summary>Sends a signal; does nothing and returns false if the process ended.</summary>
    public bool Send(Signal signal) => IsAlive && ProcessTable.Current.Send(this, signal);

    /// <summary>Waits for the process to exit. Returns false on timeout.</summary>
    public Task<bool> WaitEndedAsync(TimeSpan timeout, CancellationToken cancellation)
    {
        var self = this;
        return Polling.UntilAsync(() => !self.IsAlive, timeout, cancellation);
    }

    /// <summary>Pid and start time, as <see cref="Parse"/> reads them.</summary>
    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Pid} {StartTicks}");

    /// <summary>Reads what <see cref="ToString"/> wrote.</summary>
    /// <exception cref="FormatException">The text is something else.</exception>
    public static ProcessIdentity Parse(string text) =>
        text.Split(' ', StringSplitOptions.TrimEntries) is [var pid, var start]
        && int.TryParse(pid, CultureInfo.InvariantCulture, out var p) && p > 0
        && long.TryParse(start, CultureInfo.InvariantCulture, out var s)
            ? new ProcessIdentity(p, s)
            : throw new FormatException($"A pid file has the pid and the start time of a process; this one has '{text}'.");
}
