using System.Globalization;

namespace ActorDist.Harness.Nemeses;

/// <summary>The privileges and tools that a machine offers for fault injection.</summary>
/// <param name="Capabilities">The CapEff bits from /proc/self/status. See capabilities(7).</param>
/// <param name="Exists">Checks whether a file exists.</param>
internal sealed record Machine(ulong Capabilities, Func<string, bool> Exists)
{
    private const int Administration = 21;
    private static readonly string[] Folders = ["/usr/sbin", "/usr/bin", "/sbin", "/bin"];

    /// <summary>The current machine.</summary>
    public static Machine Own { get; } = new(OwnCapabilities(), File.Exists);

    /// <summary>Why mounts and network namespaces are not permitted, or null if they are.</summary>
    public string? LacksRights => (Capabilities >> Administration & 1) == 1 ? null : "it requires root (CAP_SYS_ADMIN)";

    /// <summary>Describes the first missing tool, or returns null.</summary>
    /// <param name="tools">The tools and their Debian packages.</param>
    public string? LacksTool(params (string Name, string Package)[] tools) =>
        tools.Where(tool => !Array.Exists(Folders, folder => Exists($"{folder}/{tool.Name}")))
            .Select(tool => $"{tool.Name} is not installed (Debian: {tool.Package})")
            .FirstOrDefault();

    private static ulong OwnCapabilities()
    {
        const string Field = "CapEff:";
        return OperatingSystem.IsLinux()
            && File.ReadLines("/proc/self/status").FirstOrDefault(line => line.StartsWith(Field, StringComparison.Ordinal)) is { } line
            ? ulong.Parse(line.AsSpan(Field.Length).Trim(), NumberStyles.HexNumber, CultureInfo.InvariantCulture)
            : 0;
    }
}
