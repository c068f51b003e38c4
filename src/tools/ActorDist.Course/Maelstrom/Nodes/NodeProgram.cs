using ActorDist.Testbed.Processes;

namespace ActorDist.Course.Maelstrom.Nodes;

/// <summary>Locates the program under test.</summary>
internal static class NodeProgram
{
    private const UnixFileMode Executable = UnixFileMode.UserExecute | UnixFileMode.GroupExecute | UnixFileMode.OtherExecute;

    /// <summary>Resolves a program's full path. A bare name that is not in the working directory is looked up on PATH.</summary>
    /// <exception cref="ClusterException">It cannot be started; the message says what to do.</exception>
    public static string Find(string program)
    {
        var path = Path.GetFullPath(program);
        if (!File.Exists(path) && !program.Contains('/') && OnPath(program) is { } found)
            return found;
        if (Directory.Exists(path))
            throw new ClusterException($"{program} is a directory. Pass the program's file to --bin.");
        if (!File.Exists(path))
            throw new ClusterException(
                $"program {program} was not found: {path} does not exist. Build it first, or check the working directory.");
        if (Path.GetExtension(program) is ".dll")
            throw new ClusterException($"{program} is a .NET assembly. Use: --bin dotnet -- {program}");
        if (Path.GetExtension(program) is ".jar")
            throw new ClusterException($"{program} is a Java archive. Use: --bin java -- -jar {program}");
        if (!OperatingSystem.IsWindows() && (File.GetUnixFileMode(path) & Executable) == UnixFileMode.None)
            throw new ClusterException($"{program} is not executable. Run: chmod +x {program}");
        return path;
    }

    private static string? OnPath(string name) => (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator)
        .Select(folder => Path.Combine(folder, name)).FirstOrDefault(File.Exists);
}
