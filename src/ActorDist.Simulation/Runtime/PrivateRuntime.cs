using System.Diagnostics;
using System.Runtime.InteropServices;
using ActorDist.Simulation.Isolation;

namespace ActorDist.Simulation.Runtime;

/// <summary>A cached, patched copy of the running .NET runtime. The installed runtime is only read.</summary>
internal sealed class PrivateRuntime
{
    private static readonly string Framework = Path.TrimEndingDirectorySeparator(RuntimeEnvironment.GetRuntimeDirectory());
    private static readonly string Installed = Path.GetFullPath(Path.Combine(Framework, "../../.."));
    private static readonly TimeSpan CompileTimeout = TimeSpan.FromMinutes(10);

    private readonly string _root;

    private PrivateRuntime(string root) => _root = root;

    /// <summary>Why the simulator cannot run on this platform, or null.</summary>
    public static string? Unsupported =>
        SupportsPlatform && Environment.Version.Major == 10
            ? null
            : $"The simulator requires .NET 10 on Linux x64 or Arm64. This is .NET {Environment.Version} on {RuntimeInformation.RuntimeIdentifier}.";

    /// <summary>Whether the operating system and the processor are supported, whatever the version of .NET.</summary>
    internal static bool SupportsPlatform =>
        OperatingSystem.IsLinux() && RuntimeInformation.ProcessArchitecture is Architecture.X64 or Architecture.Arm64;

    /// <summary>Finds the copy in a cache folder, or creates it there.</summary>
    /// <param name="cache">The folder. A copy takes about 110 MB.</param>
    /// <param name="crossgen">The crossgen2 program, to compile the patched assemblies to machine code. Null leaves them as IL.</param>
    /// <exception cref="PlatformNotSupportedException">The message says what is not supported.</exception>
    public static PrivateRuntime Prepare(string cache, string? crossgen = null)
    {
        if (Unsupported is { } reason)
            throw new PlatformNotSupportedException(reason);
        var plain = Path.GetFullPath(Path.Combine(cache, $"{Environment.Version}-{Fingerprint()}"));
        var compiled = $"{plain}-compiled";
        var root = crossgen is not null || Directory.Exists(compiled) ? compiled : plain;
        Scratch.Ensure(root, staging => Create(staging, crossgen));
        return new PrivateRuntime(root);
    }

    /// <summary>Runs one simulation. Static fields outlive a run, so each run needs a new process. Its watchdog bounds the wait.</summary>
    /// <param name="seed">The seed that the program will pass to <see cref="Simulator.Run"/>.</param>
    /// <param name="folder">The parent of the working directory, which is deleted afterwards.</param>
    /// <param name="arguments">The program's assembly, followed by its arguments.</param>
    /// <param name="configure">Changes the environment or fills the working directory.</param>
    /// <param name="cancellation">Kills the process.</param>
    /// <returns>The exit code and the standard error.</returns>
    public async Task<(int ExitCode, string Error)> RunAsync(
        long seed, string folder, IEnumerable<string> arguments, Action<ProcessStartInfo>? configure, CancellationToken cancellation)
    {
        var start = StartInfo(seed, arguments);
        // Each collection scans the stacks of all simulated threads, so fewer are faster. This is 128 MiB in hexadecimal.
        start.Environment.TryAdd("DOTNET_GCgen0size", "8000000");
        // Remove inherited settings, so that a seed gives the same run in every environment.
        foreach (var name in start.Environment.Keys.Where(name => IsSetting(name) || IsProxy(name) || OverridesHome(name)).ToList())
            start.Environment.Remove(name);
        start.WorkingDirectory = Directory.CreateDirectory(Path.Combine(folder, $"disks-{Guid.NewGuid():N}")).FullName;
        try
        {
            // For native libraries, which do not see the home folders of the simulated machines.
            start.Environment["HOME"] = Simulator.WorkingDirectory;
            configure?.Invoke(start);
            using var process = Process.Start(start)!;
            await using var kill = cancellation.Register(process.Kill);
            var error = await process.StandardError.ReadToEndAsync(CancellationToken.None);
            await process.WaitForExitAsync(CancellationToken.None);
            cancellation.ThrowIfCancellationRequested();
            return (process.ExitCode, error);
        }
        finally
        {
            Directory.Delete(start.WorkingDirectory, recursive: true);
        }

        static bool IsSetting(string name) => name.Split('_') is ["OTEL", ..] or ["ACTORDIST", not "SIMULATION", ..];

        static bool IsProxy(string name) => name.ToUpperInvariant() is "HTTP_PROXY" or "HTTPS_PROXY" or "ALL_PROXY";

        static bool OverridesHome(string name) => name.Split('_') is ["XDG", ..] or ["LOCALAPPDATA" or "APPDATA" or "USERPROFILE"];
    }

    private ProcessStartInfo StartInfo(long seed, IEnumerable<string> arguments) => new(Path.Combine(_root, "dotnet"), arguments)
    {
        UseShellExecute = false,
        RedirectStandardError = true,
        Environment =
        {
            [Patcher.HashSeedVariable] = $"{seed}",
            // Fix the processor count, because libraries size their thread pools and spin counts by it.
            ["DOTNET_PROCESSOR_COUNT"] = "1",
            ["DOTNET_SYSTEM_IO_DISABLEFILELOCKING"] = "1",
            ["DOTNET_EnableDiagnostics"] = "0",
            ["DOTNET_EnableWriteXorExecute"] = "0",
            // A run lasts seconds on one thread at a time, so profile-guided compilation and background collection only cost CPU time.
            ["DOTNET_TieredPGO"] = "0",
            ["DOTNET_gcConcurrent"] = "0",
            ["TZ"] = "UTC",
        },
    };

    private static string Fingerprint()
    {
        var hooks = Hooks.All.Select(each => (each.Hook.Target, each.Hook.Before, each.Hook.Guarded, each.Method.GetParameters().Length));
        return Scratch.Hash($"{Patcher.Version} {typeof(object).Module.ModuleVersionId} {AspNetCore()} {string.Join(' ', hooks)}");
    }

    /// <summary>The newest ASP.NET Core that the running version can host. Distributions update the two separately.</summary>
    private static string? AspNetCore() => Directory.GetDirectories(Path.Combine(Installed, "shared"), "Microsoft.AspNetCore.App")
        .SelectMany(folder => Directory.GetDirectories(folder, $"{Environment.Version.Major}.*"))
        .Select(folder => (Folder: folder, Version: Version.TryParse(Path.GetFileName(folder).Split('-')[0], out var version) ? version : null))
        .Where(each => each.Version <= Environment.Version).OrderBy(each => each.Version).LastOrDefault().Folder;

    private static void Create(string root, string? crossgen)
    {
        Folders.Copy(Path.Combine(Installed, "host"), Path.Combine(root, "host"));
        File.Copy(Path.Combine(Installed, "dotnet"), Path.Combine(root, "dotnet"));
        // Only the running version: the host would prefer a newer, unpatched one.
        var copy = Copy(Framework);
        if (AspNetCore() is { } web)
            StaticsRewriter.Rewrite($"{web}/{TypeStatics.DataProtection}.dll", $"{Copy(web)}/{TypeStatics.DataProtection}.dll");
        var patched = Patcher.Patch(Framework, Directory.CreateDirectory(Path.Combine(root, "patched")).FullName);
        foreach (var file in patched)
            File.Move(file, Path.Combine(copy, Path.GetFileName(file)), overwrite: true);
        foreach (var file in crossgen is null ? [] : patched)
            Compile(crossgen!, Path.Combine(copy, Path.GetFileName(file)), file);

        string Copy(string folder)
        {
            var target = Path.Combine(root, Path.GetRelativePath(Installed, folder));
            Folders.Copy(folder, target);
            return target;
        }
    }

    private static void Compile(string crossgen, string assembly, string temporary)
    {
        string[] arguments = [assembly, "-O", "-r", Path.Combine(Path.GetDirectoryName(assembly)!, "*.dll"), "-o", temporary];
        using var process = Process.Start(new ProcessStartInfo(crossgen, arguments) { UseShellExecute = false, RedirectStandardOutput = true })!;
        var output = process.StandardOutput.ReadToEndAsync();
        if (!process.WaitForExit(CompileTimeout))
            process.Kill();
        process.WaitForExit();
        if (process.ExitCode != 0)
            throw new IOException($"{crossgen} could not compile {assembly} (exit code {process.ExitCode}): {output.Result}");
        File.Move(temporary, assembly, overwrite: true);
    }
}
