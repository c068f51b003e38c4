using System.Collections;
using System.Diagnostics;
using System.Reflection;
using ActorDist.Simulation.Runtime;

namespace ActorDist.Simulation.Scheduling;

/// <summary>Gives each simulated process its own environment, and hides the properties of the real process that vary between runs.</summary>
internal static class ProcessHooks
{
    [Hook("System.Environment::GetEnvironmentVariableCore")]
    public static string? Variable(string name) => Scheduler.Current.Variables.GetValueOrDefault(name);

    [Hook("System.Environment::GetEnvironmentVariables()")]
    public static IDictionary Variables() => new Hashtable(Scheduler.Current.Variables, StringComparer.Ordinal);

    [Hook("System.Environment::SetEnvironmentVariableCore")]
    public static void SetVariable(string name, string? value)
    {
        if (value is null)
            Scheduler.Current.Variables.Remove(name);
        else
            Scheduler.Current.Variables[name] = value;
    }

    /// <summary>ASP.NET Core searches the entry assembly for controllers.</summary>
    [Hook("System.Reflection.Assembly::GetEntryAssembly")]
    public static Assembly? EntryAssembly() => Machine.Current.Program;

    [Hook("System.Environment::Exit")]
    public static void Exit(int code)
    {
        if (Scheduler.Current.Id == 0)
            Simulator.Stop($"The test called Environment.Exit({code}).");
        Machine.Current.Kill();
        Scheduler.Block(on: null, Timeout.InfiniteTimeSpan);
    }

    [Hook("System.Environment::FailFast(String)")]
    [Hook("System.Environment::FailFast(String,Exception)")]
    public static void FailFast(string? message)
    {
        if (Scheduler.Current.Id == 0)
            Simulator.Stop($"The test called Environment.FailFast: {message}");
        Console.WriteLine($"Process terminated. {message}");
        Exit(code: 134);
    }

    [Hook("System.Diagnostics.Process::Start()", "System.Diagnostics.Process", Before = true)]
    public static void RejectStart(Process process) =>
        throw Simulator.Reject($"Process.Start({process.StartInfo.FileName}) would leave the simulation.");

    /// <summary>Kestrel and other libraries turn off their timeouts under a debugger, which would change the run.</summary>
    [Hook("System.Diagnostics.Debugger::get_IsAttached")]
    public static bool IsDebugged() => false;

    [Hook("Interop/Sys::GetCwd()")]
    public static string CurrentDirectory() => Scheduler.Current.CurrentDirectory;

    [Hook("System.Environment::set_CurrentDirectory")]
    public static void ChangeDirectory(string path) => Scheduler.Current.CurrentDirectory = Directory.Exists(path)
        ? Path.TrimEndingDirectorySeparator(Path.GetFullPath(path))
        : throw new DirectoryNotFoundException($"Could not find a part of the path '{path}'.");

    /// <summary>The C library would draw a name that the seed does not decide.</summary>
    [Hook("System.IO.Directory::CreateTempSubdirectoryCore")]
    public static string CreateTemporaryFolder(string? prefix) =>
        Directory.CreateDirectory(Path.Combine(Path.GetTempPath(), prefix + Path.GetRandomFileName())).FullName;

    /// <summary>The default host watches appsettings.json, on a thread that would take the permit into a native wait.</summary>
    [Hook("System.IO.FileSystemWatcher::StartRaisingEvents", "System.IO.FileSystem.Watcher")]
    public static void IgnoreWatcher()
    {
    }
}
