using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text.Json;
using ActorDist.Simulation.Isolation;
using ActorDist.Simulation.Runtime;

namespace ActorDist.Simulation.Running;

/// <summary>Starts the simulation process of one seed.</summary>
internal static class SeedProcess
{
    private static readonly Lazy<PrivateRuntime> Runtime =
        new(() => PrivateRuntime.Prepare(PathOption("Cache") ?? Path.Combine(Scratch.Root, "runtime")));

    private static readonly ConcurrentDictionary<string, Lazy<string>> Copies = new(StringComparer.Ordinal);
    private static readonly SemaphoreSlim Processors = new(Environment.ProcessorCount);

    /// <summary>A program that supplies assemblies that the tests do not reference, and a startup hook of its own.</summary>
    private static string? Host => PathOption("Host");

    public static IEnumerable<string> WarningsFor(string tests) =>
        Directory.GetFiles(Path.GetDirectoryName(Prepare(tests))!, $"*{BuildCopy.WarningSuffix}").Select(File.ReadAllText);

    public static async Task<SeedOutcome> RunAsync(SeedRequest request, string folder, CancellationToken cancellation)
    {
        var (tests, outcome) = (Prepare(request.Tests), Path.Combine(folder, SeedOutcome.FileName));
        if (Directory.Exists(folder))
            Directory.Delete(folder, recursive: true);
        Directory.CreateDirectory(folder);
        await File.WriteAllTextAsync(
            Path.Combine(folder, SeedRequest.FileName), JsonSerializer.Serialize(request with { IsCopy = Host is null }), cancellation);
        if (request.WaitsForDebugger)
            Debugger.Log(0, category: null, "Attach to the dotnet process with --simulated-test in its command line.\n");
        await Processors.WaitAsync(cancellation);
        try
        {
            var (exitCode, error) = await Runtime.Value.RunAsync(
                request.Seed, folder, [Host ?? tests, "--simulated-test", folder], Configure, cancellation);
            return exitCode == 0 && File.Exists(outcome)
                ? JsonSerializer.Deserialize<SeedOutcome>(await File.ReadAllTextAsync(outcome, cancellation))!
                : new SeedOutcome($"The simulation process exited with code {exitCode}. {error}", 0, 0, "unknown", "unknown");
        }
        finally
        {
            Processors.Release();
        }

        void Configure(ProcessStartInfo start)
        {
            var build = Path.GetDirectoryName(tests)!;
            var extensions = new[] { Host, Path.Combine(build, "ActorDist.Testbed.Simulation.dll") }.Where(File.Exists);
            start.Environment["DOTNET_STARTUP_HOOKS"] = string.Join(':', extensions.Append(typeof(SeedProcess).Assembly.GetName().Name));
            if (request.WaitsForDebugger)
                start.Environment["DOTNET_EnableDiagnostics"] = "1";
            Content.Copy(build, start.WorkingDirectory);
        }
    }

    private static string Prepare(string tests) => Host is null ? Copies.GetOrAdd(tests, new Lazy<string>(() => BuildCopy.Prepare(tests))).Value : tests;

    private static string? PathOption(string name) =>
        AppContext.GetData($"ActorDist.Simulation.{name}") is string path ? Path.GetFullPath(path, AppContext.BaseDirectory) : null;
}
