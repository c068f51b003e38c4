using System.Globalization;
using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Autoscale.Scaling.Postgres;

/// <summary>A single-threaded process and its children, from /proc.</summary>
internal static class ProcessFamily
{
    public static IEnumerable<int> ChildrenOf(int pid) => File.ReadAllText($"/proc/{pid}/task/{pid}/children")
        .Split(' ', StringSplitOptions.RemoveEmptyEntries)
        .Select(child => int.Parse(child, CultureInfo.InvariantCulture));

    /// <summary>The CPU time of the process and of all children, including those that have exited.</summary>
    public static TimeSpan CpuTimeOf(int pid) =>
        ChildrenOf(pid).Append(pid).Aggregate(TimeSpan.Zero, (sum, each) => sum + (ProcStat.Read(each)?.CpuTime ?? TimeSpan.Zero));
}
