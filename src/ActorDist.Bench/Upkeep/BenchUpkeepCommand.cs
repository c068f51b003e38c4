using System.CommandLine;
using System.Text.Json;
using ActorDist.Bench.Commands;
using ActorDist.Bench.Registers.Output;
using static ActorDist.Core.StateMachines.RegisterState;

namespace ActorDist.Bench.Upkeep;

/// <summary><c>lab bench-upkeep</c>.</summary>
internal static class BenchUpkeepCommand
{
    /// <summary>The command.</summary>
    public static Command Create()
    {
        var items = BoundedOption.Number("--items", "How many registers, and how many objects.", 3000, 1, 1_000_000);
        var bytes = BoundedOption.Number("--bytes", "The size of each value.", MaxContentBytes, 1, MaxContentBytes);
        var seconds = BoundedOption.Number("--seconds", "How long the nodes are measured at rest.", 10, 1, 600);
        var program = new Option<FileInfo>("--program") { Description = "The node's program, where it is not that of this build." }.AcceptExistingOnly();
        var json = new Option<bool>("--json") { Description = "One JSON object instead of a table." };
        return new Command(
            "bench-upkeep",
            "Measure backup, hand-off, disk replacement and idle cost on three nodes. "
            + "Exit code 0: every step came to its end, 1: one did not. Example: bench.sh upkeep --items 100000 --bytes 256")
        {
            items, bytes, seconds, program, json,
        }.WithAction(async (parsed, cancellation) =>
        {
            var machine = BenchMachine.Here();
            var steps = await new UpkeepRun(parsed.GetValue(items), parsed.GetValue(bytes), TimeSpan.FromSeconds(parsed.GetValue(seconds)), new BenchTimeline())
                .RunAsync(parsed.GetValue(program)?.FullName, cancellation);
            if (parsed.GetValue(json))
                Console.WriteLine(JsonSerializer.Serialize(new { Machine = machine, Steps = steps }, JsonSerializerOptions.Web));
            else
                Print(machine, steps);
            return CommandAction.Done;
        });
    }

    private static void Print(BenchMachine machine, IReadOnlyList<UpkeepStep> steps)
    {
        Console.WriteLine($"{machine}; driver and members share it");
        var table = new MarkdownTable("step", "s", "CPU s", "MiB a node");
        foreach (var step in steps)
            table.Add(step.Step, $"{step.Seconds:0.0}", $"{step.CpuSeconds:0.0}", Cells.Mebibytes(step.AnonymousBytes));
        table.Print();
    }
}
