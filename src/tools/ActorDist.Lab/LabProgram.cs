using System.CommandLine;
using ActorDist.Harness.Commands;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Launcher;
using ActorDist.Node;

namespace ActorDist.Lab;

/// <summary>Prepares the process, runs one command line, and returns its exit code.</summary>
internal static class LabProgram
{
    public static async Task<int> RunAsync(Func<Command> create, string[] arguments)
    {
        DirectLoopback.Install();
        Installation.Current.Scripts = Environment.GetEnvironmentVariable("ACTORDIST_SCRIPTS") is { Length: > 0 } scripts ? scripts : null;
        var command = create();
        ParseResult parsed;
        try
        {
            parsed = command.Parse(arguments);
        }
        catch (InvalidOperationException wrong)
        {
            // System.CommandLine throws instead of reporting a parse error if a validator reads a value of the wrong type.
            await Console.Error.WriteLineAsync($"error: {wrong.Message} See --help.");
            return CommandAction.BadUsage;
        }

        Installation.Current.Home = ClusterCommand.TypedHome(parsed);
        CompilerSettings.Export(arguments);

        // Ctrl+C: a command ends the processes that it started before it returns.
        var exitCode = await parsed.InvokeAsync(new InvocationConfiguration { ProcessTerminationTimeout = TimeSpan.FromSeconds(120) });
        return parsed.Errors.Count > 0 ? CommandAction.BadUsage : exitCode;
    }
}
