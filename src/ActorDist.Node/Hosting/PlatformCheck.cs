using System.Runtime.InteropServices;

namespace ActorDist.Node.Hosting;

/// <summary>Explains why RocksDB's native library cannot load here. The loader's own error only lists the paths that it tried.</summary>
internal static class PlatformCheck
{
    private static readonly Version OldestGlibc = new(2, 34);

    /// <summary>Null if a node can run on this machine.</summary>
    public static string? Obstacle() => Obstacle(OperatingSystem.IsWindows(), RuntimeInformation.ProcessArchitecture, Glibc());

    public static string? Obstacle(bool isWindows, Architecture architecture, Version? glibc) => architecture switch
    {
        Architecture.Arm64 when isWindows => "RocksDB has no library for Windows on Arm. Use the x64 version of .NET, or WSL.",
        not (Architecture.X64 or Architecture.Arm64) => $"RocksDB has no library for {architecture}. Use .NET for x64 or Arm64.",
        _ when glibc is not null && glibc < OldestGlibc =>
            $"RocksDB requires glibc {OldestGlibc} or later, and this system has {glibc}. Use a newer distribution, or a container.",
        _ => null,
    };

    private static Version? Glibc() =>
        OperatingSystem.IsLinux() && NativeLibrary.TryGetExport(NativeLibrary.GetMainProgramHandle(), "gnu_get_libc_version", out _)
        && Version.TryParse(Marshal.PtrToStringUTF8(GlibcVersion()), out var version)
            ? version
            : null;

    [DllImport("libc", EntryPoint = "gnu_get_libc_version")]
    private static extern nint GlibcVersion();
}
