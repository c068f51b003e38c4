using Xunit;

namespace ActorDist.SystemTests.Simulation;

/// <summary>Runs each written plan by itself, with the command that replays it.</summary>
public abstract class WrittenPlanTest : ClusterSimulationTest
{
    public static TheoryData<string> NamesIn(string folder) =>
        [.. Directory.GetFiles(Path.Combine(Script.Root, folder)).Select(file => Path.GetFileNameWithoutExtension(file))];

    private protected static string FileOf(string folder, string name) => Path.Combine(Script.Root, folder, $"{name}.json");

    private protected async Task AssertHoldsAsync(string folder, string name)
    {
        // Outside the test's folder, so that the logs of a failure stay.
        var report = Path.Combine(Script.Root, "artifacts/test-results/plans", name);

        var run = await SimulateAsync([], 0, "--plan", FileOf(folder, name), "--report", report);

        Assert.Equal("held", (string?)run["verdict"]);
        Directory.Delete(report, recursive: true);
    }
}
