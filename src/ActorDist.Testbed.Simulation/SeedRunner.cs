using System.Diagnostics;
using System.Text.Json;
using ActorDist.Simulation;
using ActorDist.Simulation.Runtime;
using Xunit;
using Xunit.Sdk;
using Xunit.v3;

namespace ActorDist.Testbed;

/// <summary>Runs in xunit's process. Starts a simulation process for each seed of a test, and reports the outcomes.</summary>
internal static class SeedRunner
{
    private const string SeedVariable = "ACTORDIST_SIMULATION_SEED";
    private const string DebugVariable = "ACTORDIST_SIMULATION_DEBUG";

    private static readonly Lazy<PrivateRuntime> Runtime = new(() => PrivateRuntime.Prepare(PathOption("Cache") ?? Path.Combine(
        Environment.GetFolderPath(Environment.SpecialFolder.LocalApplicationData, Environment.SpecialFolderOption.DoNotVerify),
        "actordist", "simulation-runtime")));

    public static async Task RunAsync(IXunitTest test)
    {
        if (PrivateRuntime.Unsupported is { } reason)
            throw new PlatformNotSupportedException(DynamicSkipToken.Value + reason);
        var (type, method) = (test.TestMethod.TestClass.Class, test.TestMethod.MethodName);
        var options = test.TestMethod.FactAttributes.OfType<ISimulatedTest>().Single();
        var arguments = Array.ConvertAll(test.TestMethodArguments, each => SerializationHelper.Instance.Serialize(each));
        var results = Environment.GetEnvironmentVariable("ACTORDIST_TEST_RESULTS") ?? Path.Combine(AppContext.BaseDirectory, "TestResults");
        foreach (var seed in SeedsOf(Environment.GetEnvironmentVariable(SeedVariable), options.Seeds))
        {
            var folder = Path.GetFullPath(Path.Combine(results, "nodes", $"{type.Name}.{method}-{test.UniqueID[..6]}", $"seed-{seed}"));
            var request = new SeedRequest(type.AssemblyQualifiedName!, method, arguments, seed, options.MaxSimulatedMinutes)
            {
                WaitsForDebugger = Debugger.IsAttached || Environment.GetEnvironmentVariable(DebugVariable) is "1",
            };
            var outcome = await RunSeedAsync(type.Assembly.Location, request, folder, TestContext.Current.CancellationToken);
            TestContext.Current.TestOutputHelper?.WriteLine($"seed {seed}: {outcome}");
            if (outcome.Failure is not { } failure)
                continue;
            throw new SimulationFailedException(failure.StartsWith(DynamicSkipToken.Value, StringComparison.Ordinal) ? failure : $"""
                Seed {seed} failed: {failure}
                Log: {Path.Combine(folder, MachineLog.FileName)}
                Replay: {SeedVariable}={seed} dotnet test --filter-method {type.FullName}.{method}
                Set {DebugVariable}=1 as well to attach a debugger.
                """);
        }
    }

    /// <exception cref="ArgumentException">The selection is malformed or empty.</exception>
    public static IEnumerable<int> SeedsOf(string? selection, int count)
    {
        if (string.IsNullOrWhiteSpace(selection))
            return count > 0 ? Enumerable.Range(1, count) : throw new ArgumentException($"Seeds must be positive, not {count}.", nameof(count));
        return selection.Split('-') is { Length: <= 2 } ends && int.TryParse(ends[0], out var first) && int.TryParse(ends[^1], out var last)
            && first <= last
            ? Enumerable.Sequence(first, last, step: 1)
            : throw new ArgumentException($"{SeedVariable} must be a seed or a range such as 1-100, not '{selection}'.", nameof(selection));
    }

    private static async Task<SeedOutcome> RunSeedAsync(string tests, SeedRequest request, string folder, CancellationToken cancellation)
    {
        var outcome = Path.Combine(Directory.CreateDirectory(folder).FullName, SeedOutcome.FileName);
        File.Delete(outcome);
        await File.WriteAllTextAsync(Path.Combine(folder, SeedRequest.FileName), JsonSerializer.Serialize(request), cancellation);
        if (request.WaitsForDebugger)
            Debugger.Log(0, category: null, "Attach to the dotnet process with --simulated-test in its command line.\n");

        // A host program supplies assemblies that the tests do not reference, and a startup hook of its own.
        var host = PathOption("Host");
        var (exitCode, error) = await Runtime.Value.RunAsync(
            request.Seed, folder, [host ?? tests, "--simulated-test", folder], Configure, cancellation);
        return exitCode == 0 && File.Exists(outcome)
            ? JsonSerializer.Deserialize<SeedOutcome>(await File.ReadAllTextAsync(outcome, cancellation))!
            : new SeedOutcome($"The simulation process exited with code {exitCode}. {error}", 0, 0, "unknown");

        void Configure(ProcessStartInfo start)
        {
            start.Environment["DOTNET_STARTUP_HOOKS"] = $"{host}:{typeof(SeedRunner).Assembly.Location}".TrimStart(':');
            if (request.WaitsForDebugger)
                start.Environment["DOTNET_EnableDiagnostics"] = "1";
            // Applications expect appsettings.json and other content in their working directory. They may write to it, so it is a copy.
            foreach (var entry in Directory.GetFileSystemEntries(AppContext.BaseDirectory)
                .Where(each => Path.GetExtension(each) is not (".dll" or ".pdb") && !folder.StartsWith($"{each}/", StringComparison.Ordinal)))
            {
                var copy = Path.Combine(start.WorkingDirectory, Path.GetFileName(entry));
                if (File.Exists(entry))
                    File.Copy(entry, copy);
                else if (Path.GetFileName(entry) is not ("runtimes" or "TestResults"))
                    Folders.Copy(entry, copy);
            }
        }
    }

    private static string? PathOption(string name) =>
        AppContext.GetData($"ActorDist.Simulation.{name}") is string path ? Path.GetFullPath(path, AppContext.BaseDirectory) : null;
}

/// <summary>A seed failed. The message has the stack trace from the simulation.</summary>
internal sealed class SimulationFailedException(string message) : Exception(message)
{
    public override string StackTrace => "";
}
