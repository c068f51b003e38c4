using System.Globalization;
using System.Runtime.InteropServices;

namespace ActorDist.Testbed.Processes;

/// <summary>
/// One process for ever: its pid and when it started. The kernel gives the pid of a process that ended to another one some day; the
/// start time tells the two apart, so that a stranger is never signalled.
/// </summary>
/// <param name="Pid">The process id.</param>
/// <param name="StartTicks">The start time, in a unit that the <see cref="ProcessTable"/> chooses.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct ProcessIdentity(int Pid, long StartTicks)
{
    /// <summary>The identity of the process that has this pid now, or null where none has.</summary>
    public static ProcessIdentity? Of(int pid) => ProcessTable.Current.Find(pid);

    /// <summary>What the process does now: one letter of <see cref="ProcStat.State"/>, or null where it ended.</summary>
    public char? State => ProcessTable.Current.StateOf(this);

    /// <summary>Whether the process has not ended.</summary>
    public bool IsAlive => State is not null;

    /// <summary>Memory that the process has in RAM, in MiB; null where it ended.</summary>
    public double? ResidentMebibytes => IsAlive ? PortableProcessTable.Read(Pid, process => process.WorkingSet64 / 1024.0 / 1024.0) : null;

    /// <summary>Sends a signal; does nothing and returns false where the process ended.</summary>
    public bool Send(Signal signal) => IsAlive && ProcessTable.Current.Send(this, signal);

    /// <summary>Waits until the process ended; false where it still runs when the time is over.</summary>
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
