using System.Globalization;
using ActorDist.Testbed.Processes;

namespace ActorDist.Course.Experiments.Scaling;

/// <summary>Asks the operating system for the running children of a process.</summary>
internal static class ChildProcesses
{
    /// <exception cref="ClusterException">The system has neither /proc nor ps.</exception>
    public static async Task<HashSet<int>> OfAsync(int parent, CancellationToken cancellation)
    {
        var rows = OperatingSystem.IsLinux()
            ? Directory.GetDirectories("/proc").Where(folder => Path.GetFileName(folder).All(char.IsAsciiDigit)).Select(Row)
            : (await Tool.RunAsync(cancellation, "ps", "-A", "-o", "pid=", "-o", "stat=", "-o", "ppid=")).Split('\n');
        return
        [
            .. rows.Select(row => row.Split(' ', StringSplitOptions.RemoveEmptyEntries))
                .Where(row => row is [_, [not ('Z' or 'X'), ..], var ppid, ..] && int.Parse(ppid, CultureInfo.InvariantCulture) == parent)
                .Select(row => int.Parse(row[0], CultureInfo.InvariantCulture)),
        ];
    }

    /// <summary>A line that starts with the pid, state and parent. Empty if the process has exited or is hidden from this user.</summary>
    private static string Row(string folder)
    {
        try
        {
            var stat = File.ReadAllText(Path.Combine(folder, "stat"));
            return Path.GetFileName(folder) + stat[(stat.LastIndexOf(')') + 1)..];
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return "";
        }
    }
}
