using System.Diagnostics;
using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Failover.ClientWait;

/// <summary>Delays each fsync of a running process with strace, which works for .NET and Go alike.</summary>
internal static class SlowDisk
{
    private const string Calls = "fsync,fdatasync";

    /// <exception cref="ClusterException">strace is missing, or has delayed nothing.</exception>
    public static async Task RunAsync(ProcessIdentity process, TimeSpan delay, Func<Task> meanwhile)
    {
        var injection = $"inject={Calls}:delay_enter={(long)delay.TotalMicroseconds}";
        string[] arguments = ["-f", "-qq", "-e", $"trace={Calls}", "-e", "signal=none", "-e", injection, "-p", $"{process.Pid}"];
        using var strace = Tool.Start(new ProcessStartInfo("strace", arguments) { RedirectStandardError = true, UseShellExecute = false });
        var output = strace.StandardError.ReadToEndAsync(CancellationToken.None);
        try
        {
            await meanwhile();
        }
        finally
        {
            ProcessIdentity.Of(strace.Id)?.Send(Signal.Terminate);
        }

        var trace = await output;
        if (!trace.Contains("(DELAYED)", StringComparison.Ordinal))
            throw new ClusterException($"strace delayed no fsync of process {process.Pid}. {trace}");
    }
}
