using System.CommandLine;
using System.Text.Json;
using ActorDist.Bench.Registers.Output;
using ActorDist.Harness.Commands;
using static ActorDist.Core.StateMachines.RegisterState;

namespace ActorDist.Bench.MaintenanceCost;

/// <summary><c>lab bench-repair</c>.</summary>
internal static class BenchRepairCommand
{
    public static Command Create()
    {
        var missed = BoundedOption.Number("--missed", "The number of registers written while the replica is down.", 100_000, 1, 1_000_000);
        var bytes = BoundedOption.Number("--bytes", "The size of each value in bytes.", 256, 1, MaxContentBytes);
        var json = new Option<bool>("--json") { Description = "Print JSON instead of a table." };
        return new Command(
            "bench-repair",
            "Measure how long a restarted register replica takes to catch up, and the clients' throughput meanwhile. "
            + "Exit code 0: success, 1: the replica stayed incomplete. Example: bench.sh repair --missed 10000")
        {
            missed, bytes, json,
        }.WithAction(async (parsed, cancellation) =>
        {
            var machine = BenchMachine.Here();
            var result = await new RepairRun(parsed.GetValue(missed), parsed.GetValue(bytes), new BenchTimeline()).RunAsync(cancellation);
            if (parsed.GetValue(json))
            {
                Console.WriteLine(JsonSerializer.Serialize(new { Machine = machine, Repair = result }, JsonSerializerOptions.Web));
                return CommandAction.Done;
            }

            Console.WriteLine($"{machine}; shared by clients and members");
            var table = new MarkdownTable("missed", "s from restart to complete", "puts/s meanwhile", "puts/s afterwards", "ratio", "idle % of a core");
            table.Add(
                $"{result.Missed}", $"{result.Seconds:0.0}", $"{result.RateDuring:0}", $"{result.RateAfter:0}", $"{result.RateDuring / result.RateAfter:0.00}",
                $"{result.IdlePercent:0.00}");
            table.Print();
            return CommandAction.Done;
        });
    }
}
