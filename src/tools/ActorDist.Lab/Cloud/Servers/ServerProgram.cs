using System.CommandLine.Parsing;
using System.Diagnostics;
using System.Globalization;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Cloud.Servers;

/// <summary>The command that every server runs. Its only inputs are the ID and the port, and the cloud chooses both.</summary>
internal sealed class ServerProgram(string executable, string[] arguments, string directory)
{
    public const string IdVariable = "SERVER_ID";

    private const string Port = "{port}";

    // Each step execs the next, so the program keeps the pid and leads a new process group. macOS has no setsid.
    private const string NewGroup = """
        command -v setsid >/dev/null && exec setsid "$@"
        exec perl -e 'setpgrp; exec @ARGV' "$@"
        """;

    // The watchdog reads a pipe from the cloud. The kernel closes it however the cloud ends, and the watchdog then kills the group.
    // It belongs to the group, so the group's ID cannot have been reused.
    private const string Watchdog = """
        exec 3<&0 </dev/null
        /bin/sh -c 'trap "" HUP TERM; read -r _; kill -s KILL -- "-$1"' watchdog $$ <&3 &
        exec "$@" 3<&-
        """;

    /// <exception cref="ClusterException">The program does not exist or is not executable.</exception>
    public static ServerProgram Of(RealServerSpec spec)
    {
        if (spec.Program is null)
        {
            var lab = Installation.Current.Lab;
            return new ServerProgram(lab, [WebServerCommand.Name, "--port", Port], AppContext.BaseDirectory);
        }

        if (CommandLineParser.SplitCommandLine(spec.Program).ToArray() is not [var name, .. var rest])
            throw new ClusterException("--server-program is empty. Omit it to run the built-in web server.");
        string[] folders = Path.GetDirectoryName(name) is ""
            ? Environment.GetEnvironmentVariable("PATH")?.Split(Path.PathSeparator) ?? []
            : ["."];
        var found = folders.Select(folder => Path.GetFullPath(Path.Combine(folder, name), spec.Directory))
            .SelectMany(path => (string[])[path, path + ".exe"])
            .FirstOrDefault(IsExecutable)
            ?? throw new ClusterException(
                $"--server-program: '{name}' is not an executable file. Name a program on the PATH, or a path such as ./server.");
        return new ServerProgram(found, rest, spec.Directory);
    }

    /// <summary>Starts a server that shares this process's output. On Unix, closing its input kills it and its children.</summary>
    /// <exception cref="ClusterException">The process cannot be started.</exception>
    public Process Start(string id, int port)
    {
        var number = port.ToString(CultureInfo.InvariantCulture);
        var start = new ProcessStartInfo(executable, arguments.Select(word => word.Replace(Port, number, StringComparison.Ordinal)))
        {
            UseShellExecute = false,
            RedirectStandardInput = true,
            WorkingDirectory = directory,
            Environment = { [IdVariable] = id, ["PORT"] = number, ["ASPNETCORE_URLS"] = $"http://{NodeSpec.Loopback}:{number}" },
        };

        // "dotnet run" overwrites ASPNETCORE_URLS from launchSettings.json. WebApplication prefers this variable.
        start.Environment["DOTNET_URLS"] = start.Environment["ASPNETCORE_URLS"];
        DetachedProcess.UseOwnRuntime(start);
        if (!OperatingSystem.IsWindows())
            ShellCommand.Wrap(start, "/bin/sh", "-c", NewGroup, "sh", "/bin/sh", "-c", Watchdog, "sh");
        return Tool.Start(start);
    }

    private static bool IsExecutable(string path) =>
        File.Exists(path) && (OperatingSystem.IsWindows() || File.GetUnixFileMode(path).HasFlag(UnixFileMode.UserExecute));
}
