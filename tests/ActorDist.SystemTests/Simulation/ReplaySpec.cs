using System.Text.Json.Nodes;
using Xunit;

namespace ActorDist.SystemTests.Simulation;

/// <summary>A run depends on its plan, and not on the plans that ran before or beside it.</summary>
[FullTier]
public sealed class ReplaySpec : ClusterSimulationTest
{
    [Fact]
    public async Task A_seed_of_a_sweep_runs_the_same_way_alone()
    {
        var sweep = await SimulateAsync([], 0, "--seed", "3", "--count", "2", "--jobs", "1", "--minimize", "false");
        var alone = await SimulateAsync([], 0, "--seed", "4", "--minimize", "false");

        var runs = sweep["runs"]!.AsArray();
        Assert.Equal([(3, "held"), (4, "held")], runs.Select(run => ((int)run!["seed"]!, (string?)run["verdict"])));
        Assert.NotEqual(TraceOf(runs[0]), TraceOf(runs[1]));
        Assert.Equal(TraceOf(runs[1]), TraceOf(alone));
    }

    [Fact]
    public async Task A_violation_after_another_plan_replays_alone_and_hides_no_later_plan()
    {
        var calm = Blackout with { Faults = [Blackout.Faults[1]] };
        var broken = Blackout with { Seed = 2, Mutant = "syncs-ignored" };
        var file = await SaveAsync(calm with { Then = [broken, calm with { Seed = 3 }] });

        var together = await SimulateAsync([], 1, "--plan", file, "--jobs", "1", "--keep-going");
        var alone = await SimulateAsync([], 1, "--plan", await SaveAsync(broken));

        var runs = together["runs"]!.AsArray();
        Assert.Equal(["held", "violated", "held"], runs.Select(run => (string?)run!["verdict"]));
        Assert.Equal(TraceOf(runs[1]), TraceOf(alone));
        Assert.Equal(File.ReadAllText(file), File.ReadAllText((string)runs[1]!["plan"]!));
    }

    private static string TraceOf(JsonNode? run) => (string)run!["traceHash"]!;
}
