using ActorDist.Bench.Registers.Memory;

namespace ActorDist.Bench.Autoscale.Scaling;

/// <summary>
/// Counts the bytes that this machine sends to its disks, including the file system's journal. The counter of /proc/PID/io would exclude
/// other programs, but it charges a whole folio of the page cache, up to 2 MiB, for each small write to a preallocated log.
/// </summary>
internal static class DiskWrites
{
    public static long SinceBoot() => MemberMemory.Field(File.ReadLines("/proc/vmstat"), "pgpgout ");
}
