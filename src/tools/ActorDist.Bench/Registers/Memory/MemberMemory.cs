using System.Globalization;
using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Registers.Memory;

/// <summary>A member's memory and disk use.</summary>
/// <param name="Member">The member.</param>
/// <param name="ResidentBytes">VmRSS: pages in RAM, those of files included.</param>
/// <param name="AnonymousBytes">RssAnon: resident pages that are not file-backed.</param>
/// <param name="DiskBytes">Files below its data folder.</param>
internal sealed record MemberMemory(string Member, long ResidentBytes, long AnonymousBytes, long DiskBytes)
{
    private const int Kibibyte = 1024;

    /// <summary>Samples a member's memory from /proc and measures its data directory.</summary>
    /// <exception cref="ClusterException">The process ended.</exception>
    public static MemberMemory Of(ISystemMember member) =>
        new(member.Name, StatusField(member, "VmRSS:"), AnonymousBytesOf(member), SizeOf(member.DataFolder));

    /// <exception cref="ClusterException">The process ended.</exception>
    public static long AnonymousBytesOf(IMeasuredProcess process) => StatusField(process, "RssAnon:");

    /// <summary>A KiB field of a file in /proc, in bytes. It is 0 if it is missing, as it is when a process exits.</summary>
    public static long Field(IEnumerable<string> status, string name) =>
        status.FirstOrDefault(line => line.StartsWith(name, StringComparison.Ordinal)) is { } found
            ? long.Parse(found.Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries)[1], CultureInfo.InvariantCulture) * Kibibyte
            : 0;

    private static long StatusField(IMeasuredProcess process, string name)
    {
        try
        {
            return Field(File.ReadAllLines($"/proc/{process.Pid}/status"), name);
        }
        catch (IOException e)
        {
            throw new ClusterException($"{process.Name} ended (pid {process.Pid}): {e.Message}", e);
        }
    }

    /// <summary>The total size of a folder's files. It tolerates files that vanish meanwhile, because the storage compacts them.</summary>
    private static long SizeOf(string folder) => new DirectoryInfo(folder)
        .EnumerateFiles("*", new EnumerationOptions { RecurseSubdirectories = true, IgnoreInaccessible = true })
        .Sum(file =>
        {
            try
            {
                return file.Length;
            }
            catch (FileNotFoundException)
            {
                return 0;
            }
        });
}
