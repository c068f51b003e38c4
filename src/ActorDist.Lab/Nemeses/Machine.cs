using System.Globalization;

namespace ActorDist.Lab.Nemeses;

/// <summary>What a machine lets the laboratory do.</summary>
/// <param name="Capabilities">What this process may do, as the bits of CapEff in /proc/self/status; see capabilities(7).</param>
/// <param name="Exists">Whether there is a file.</param>
internal sealed record Machine(ulong Capabilities, Func<string, bool> Exists)
{
    private const int Administration = 21;
    private static readonly string[] Folders = ["/usr/sbin", "/usr/bin", "/sbin", "/bin"];

    /// <summary>This one.</summary>
    public static Machine Own { get; } = new(OwnCapabilities(), File.Exists);

    /// <summary>Why no disk can be mounted, or no network made; null where that can be done.</summary>
    public string? LacksRights => (Capabilities >> Administration & 1) == 1 ? null : "it requires root (CAP_SYS_ADMIN)";

    /// <summary>Which of these tools is not installed; null where all are.</summary>
    /// <param name="tools">Each with the Debian package that has it.</param>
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
