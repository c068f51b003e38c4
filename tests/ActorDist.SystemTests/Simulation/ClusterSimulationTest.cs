using System.Text.Json;
using System.Text.Json.Nodes;
using ActorDist.NodeVerification.Simulation.WholeNode;
using Xunit;

namespace ActorDist.SystemTests.Simulation;

/// <summary>A test that runs <c>lab.sh simulate cluster</c> as a user does.</summary>
public abstract class ClusterSimulationTest : SimulationTest
{
    private protected static readonly ClusterPlan Blackout = new(
        Seed: 1, Nodes: 3, GrowsFromOne: false, "production", [], ["registers"],
        [new("power-loss", At: 2, For: 1, ["n1", "n2", "n3"]), new("pause", At: 6, For: 0.5, ["n2"])]);

    private protected async Task<string> SaveAsync(ClusterPlan plan)
    {
        var file = Folder["plan.json"];
        await File.WriteAllTextAsync(file, JsonSerializer.Serialize(plan, ClusterPlan.Json), TestContext.Current.CancellationToken);
        return file;
    }

    private protected async Task<JsonNode> SimulateAsync(Dictionary<string, string?> environment, int exitCode, params string[] options)
    {
        using var script = Script.Start("scripts/lab.sh", Folder.Path, environment, ["simulate", "cluster", "--json", .. options]);
        var result = await script.EndAsync(TimeSpan.FromMinutes(20));
        Assert.True(result.ExitCode == exitCode, $"{result}");
        return JsonNode.Parse(result.Output)!;
    }
}
