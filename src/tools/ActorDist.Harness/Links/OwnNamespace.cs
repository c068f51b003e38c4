using System.Diagnostics;
using ActorDist.Testbed.Processes;

namespace ActorDist.Harness.Links;

/// <summary>Runs the lab in its own network namespace, so that its addresses and routes do not affect the host.</summary>
internal static class OwnNamespace
{
    private const string Marker = "ACTORDIST_LAB_NAMESPACE";

    /// <summary>Whether this process is already in the lab's namespace.</summary>
    public static bool IsEntered => Environment.GetEnvironmentVariable(Marker) is not null;

    /// <summary>Reruns the current command line in a new namespace and returns its exit code.</summary>
    /// <exception cref="ClusterException">The unshare tool could not be started.</exception>
    public static async Task<int> RunAgainAsync(CancellationToken cancellation)
    {
        var start = new ProcessStartInfo("unshare") { UseShellExecute = false };
        start.Environment[Marker] = "1";
        // The first argument is the assembly path, which the dotnet host needs and a standalone executable does not.
        var words = Environment.GetCommandLineArgs();
        var isHosted = string.Equals(Path.GetFileNameWithoutExtension(Environment.ProcessPath), "dotnet", StringComparison.Ordinal);
        foreach (var word in (string[])["--net", Environment.ProcessPath!, .. isHosted ? words : words[1..]])
            start.ArgumentList.Add(word);
        using var process = Tool.Start(start);

        // Only Ctrl+C reaches the child by itself. It stops its processes before it exits, so the wait is not cancelled.
        await using var stop = Tool.TerminateOn(process, cancellation);
        await process.WaitForExitAsync(CancellationToken.None);
        cancellation.ThrowIfCancellationRequested();
        return process.ExitCode;
    }
}
