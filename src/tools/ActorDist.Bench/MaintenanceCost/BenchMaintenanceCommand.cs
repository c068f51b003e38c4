using System.CommandLine;
using System.Text.Json;
using ActorDist.Bench.Registers.Output;
using ActorDist.Harness.Commands;
using static ActorDist.Core.StateMachines.RegisterState;

namespace ActorDist.Bench.MaintenanceCost;

/// <summary><c>lab bench-upkeep</c>.</summary>
internal static class BenchMaintenanceCommand
{
    /// <summary>Builds the command.</summary>
    public static Command Create()
    {
        var items = BoundedOption.Number("--items", "The number of registers, and of quorum store objects.", 3000, 1, 1_000_000);
        var bytes = BoundedOption.Number("--bytes", "The size of each value in bytes.", MaxContentBytes, 1, MaxContentBytes);
        var seconds = BoundedOption.Number("--seconds", "Seconds to measure idle nodes.", 10, 1, 600);
        var program = new Option<FileInfo>("--program") { Description = "The node executable. Default: this build." }.AcceptExistingOnly();
        var json = new Option<bool>("--json") { Description = "Print JSON instead of a table." };
        return new Command(
            "bench-upkeep",
            "Measure backup, hand-off, disk replacement and idle cost on three nodes. "
            + "Exit code 0: success, 1: a step did not finish. Example: bench.sh upkeep --items 100000 --bytes 256")
        {
            items, bytes, seconds, program, json,
        }.WithAction(async (parsed, cancellation) =>
        {
            var machine = BenchMachine.Here();
            var steps = await new MaintenanceRun(parsed.GetValue(items), parsed.GetValue(bytes), TimeSpan.FromSeconds(parsed.GetValue(seconds)), new BenchTimeline())
                .RunAsync(parsed.GetValue(program)?.FullName, cancellation);
            if (parsed.GetValue(json))
                Console.WriteLine(JsonSerializer.Serialize(new { Machine = machine, Steps = steps }, JsonSerializerOptions.Web));
            else
                Print(machine, steps);
            return CommandAction.Done;
        });
    }

    private static void Print(BenchMachine machine, IReadOnlyList<MaintenanceStep> steps)
    {
        Console.WriteLine($"{machine}; shared by clients and members");
        var table = new MarkdownTable("step", "s", "CPU s", "MiB a node");
        foreach (var step in steps)
            table.Add(step.Step, $"{step.Seconds:0.0}", $"{step.CpuSeconds:0.0}", Cells.Mebibytes(step.AnonymousBytes));
        table.Print();
    }
}
