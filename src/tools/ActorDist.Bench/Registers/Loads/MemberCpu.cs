using System.Diagnostics;
using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Registers.Loads;

/// <summary>CPU time of the members' processes.</summary>
internal static class MemberCpu
{
    /// <summary>The members' total CPU time since they started.</summary>
    /// <exception cref="ClusterException">A process has ended.</exception>
    public static TimeSpan Of(IEnumerable<IMeasuredProcess> members) =>
        members.Aggregate(TimeSpan.Zero, (sum, member) => sum + member.CpuTime());

    /// <summary>Returns a function that gives each member's CPU time since this call.</summary>
    public static Func<TimeSpan[]> FromNow(IReadOnlyList<IMeasuredProcess> members)
    {
        var before = members.Select(member => member.CpuTime()).ToList();
        return () => [.. members.Zip(before, (member, then) => member.CpuTime() - then)];
    }

    /// <summary>One process's CPU time since it started.</summary>
    /// <exception cref="ClusterException">It has ended.</exception>
    public static TimeSpan Of(string name, int pid)
    {
        try
        {
            using var process = Process.GetProcessById(pid);
            return process.TotalProcessorTime;
        }
        catch (Exception e) when (e is ArgumentException or InvalidOperationException)
        {
            throw new ClusterException($"{name} (pid {pid}) exited during the measurement.", e);
        }
    }
}
