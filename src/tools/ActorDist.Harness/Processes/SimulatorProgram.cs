using ActorDist.Testbed.Processes;
using CliWrap;

namespace ActorDist.Harness.Processes;

/// <summary>A program that hosts the simulator. Only a source checkout builds it.</summary>
internal sealed class SimulatorProgram(string project, string assembly)
{
    private static readonly DirectoryInfo Own = new(Path.TrimEndingDirectorySeparator(AppContext.BaseDirectory));

    private readonly string _program = Path.GetFullPath(Path.Combine(Own.FullName, "../..", project, Own.Name, $"{assembly}.dll"));

    /// <summary>Returns why it failed, or null. The simulator's watchdog bounds the wait.</summary>
    public async Task<string?> ErrorOfAsync(string argument, CancellationToken cancellation)
    {
        if (!File.Exists(_program))
            return "The simulator is not part of the packages. Run this command through ./scripts/lab.sh in a source checkout.";

        var result = await Tool.ResultOfAsync(Cli.Wrap("dotnet").WithArguments([_program, argument]), cancellation);
        if (result.IsSuccess)
            return null;

        return result.StandardError.Trim() is { Length: > 0 } error ? error : $"The simulator exited with code {result.ExitCode}.";
    }
}
