using System.CommandLine;
using ActorDist.Bench.Commands;
using ActorDist.Harness.Processes;
using ActorDist.Lab;
using ActorDist.Lab.Launcher;
using ActorDist.Node;

DirectLoopback.Install();
Installation.Current.Scripts = Environment.GetEnvironmentVariable("ACTORDIST_SCRIPTS") is { Length: > 0 } scripts ? scripts : null;
var command = LabCommand.Create();
ParseResult parsed;
try
{
    parsed = command.Parse(args);
}
catch (InvalidOperationException wrong)
{
    // System.CommandLine throws instead of reporting a parse error if a validator reads a value of the wrong type.
    await Console.Error.WriteLineAsync($"error: {wrong.Message} See --help.");
    return CommandAction.BadUsage;
}

Installation.Current.Home = ClusterCommand.TypedHome(parsed);
CompilerSettings.Export(args);

// Ctrl+C: a command ends the processes that it started before it returns.
var exitCode = await parsed.InvokeAsync(new InvocationConfiguration { ProcessTerminationTimeout = TimeSpan.FromSeconds(90) });
return parsed.Errors.Count > 0 ? CommandAction.BadUsage : exitCode;
