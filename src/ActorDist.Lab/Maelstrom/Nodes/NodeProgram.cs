using System.Text;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Maelstrom.Nodes;

/// <summary>Locates the program under test and diagnoses why it cannot start.</summary>
internal static class NodeProgram
{
    private const int Beginning = 256;

    private static readonly Dictionary<string, string> Interpreters = new(StringComparer.OrdinalIgnoreCase)
    {
        [".py"] = "python3",
        [".rb"] = "ruby",
        [".js"] = "node",
        [".sh"] = "bash",
        [".clj"] = "bb",
    };

    private static ReadOnlySpan<byte> Mark => [0xEF, 0xBB, 0xBF];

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
        using var file = File.OpenRead(path);
        var start = new byte[Beginning];
        var length = file.ReadAtLeast(start, start.Length, throwOnEndOfStream: false);
        var isExecutable = OperatingSystem.IsWindows() || (File.GetUnixFileMode(path) & (UnixFileMode.UserExecute | UnixFileMode.GroupExecute | UnixFileMode.OtherExecute)) != UnixFileMode.None;
        return Complaint(program, start.AsSpan(..length), isExecutable, name => name.Contains('/') ? File.Exists(name) : OnPath(name) is not null) is { } complaint
            ? throw new ClusterException(complaint)
            : path;
    }

    /// <summary>Explains why a file cannot be started and how to fix it. Returns null if it can start.</summary>
    /// <param name="program">The path as the user gave it.</param>
    /// <param name="start">Its first bytes.</param>
    /// <param name="isExecutable">Whether any execute bit is set.</param>
    /// <param name="isInstalled">Checks that an interpreter exists.</param>
    public static string? Complaint(string program, ReadOnlySpan<byte> start, bool isExecutable, Predicate<string> isInstalled)
    {
        var kind = Path.GetExtension(program);
        if (kind is ".dll")
            return $"{program} is a .NET assembly. Use: --bin dotnet -- {program}";
        if (kind is ".jar")
            return $"{program} is a Java archive. Use: --bin java -- -jar {program}";
        var hasMark = start.StartsWith(Mark);
        var text = Encoding.UTF8.GetString(hasMark ? start[Mark.Length..] : start);
        var isScript = text.StartsWith("#!", StringComparison.Ordinal);
        if (!isScript && !start.StartsWith("\u007fELF"u8))
        {
            return $"{program} has no shebang. Make this its first line: #!/usr/bin/env {Interpreters.GetValueOrDefault(kind, "python3")}"
                + (isExecutable ? "" : $", and run: chmod +x {program}");
        }

        if (!isExecutable)
            return $"{program} is not executable. Run: chmod +x {program}";
        if (!isScript)
            return null;
        if (hasMark)
            return $"{program} starts with a byte-order mark, which hides its #! line. Run: sed -i '1s/^\\xEF\\xBB\\xBF//' {program}";
        var line = text.Split('\n')[0];
        if (line.EndsWith('\r'))
            return $"{program} has Windows line endings, which break its #! line. Run: sed -i 's/\\r$//' {program}";
        var words = line[2..].Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries);
        var interpreter = words.Length > 1 && words[0].EndsWith("/env", StringComparison.Ordinal)
            ? words.Skip(1).FirstOrDefault(word => !word.StartsWith('-') && !word.Contains('='))
            : words.FirstOrDefault();
        return interpreter is null || isInstalled(interpreter)
            ? null
            : $"{program} names the interpreter {interpreter} in its #! line, but that is not installed.";
    }

    private static string? OnPath(string name) => (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator)
        .Select(folder => Path.Combine(folder, name)).FirstOrDefault(File.Exists);
}
