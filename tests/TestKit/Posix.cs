using Xunit;

namespace ActorDist.Testing;

/// <summary>For tests that need a POSIX system.</summary>
internal static class Posix
{
    /// <summary>Returns the path of a shell script or of a program such as /bin/sh. On Windows, skips the test instead.</summary>
    public static string Program(string path)
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), $"Windows cannot start {Path.GetFileName(path)}. Use WSL or the dev container.");
        return path;
    }
}
