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
    public static MemberMemory Of(ISystemMember member)
    {
        try
        {
            var status = File.ReadAllLines($"/proc/{member.Pid}/status");
            return new MemberMemory(member.Name, Field(status, "VmRSS:"), Field(status, "RssAnon:"), SizeOf(member.DataFolder));
        }
        catch (IOException e)
        {
            throw new ClusterException($"{member.Name} ended (pid {member.Pid}): {e.Message}", e);
        }
    }

    /// <summary>A field of /proc/PID/status in bytes, or 0 if it is missing because the process is exiting.</summary>
    public static long Field(IEnumerable<string> status, string name) =>
        status.FirstOrDefault(line => line.StartsWith(name, StringComparison.Ordinal)) is { } found
            ? long.Parse(found.Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries)[1], CultureInfo.InvariantCulture) * Kibibyte
            : 0;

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
