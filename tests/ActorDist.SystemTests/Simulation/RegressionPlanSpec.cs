using Xunit;

namespace ActorDist.SystemTests.Simulation;

/// <summary>Runs each written plan by itself, with the command that replays it.</summary>
[FullTier]
public sealed class RegressionPlanSpec : ClusterSimulationTest
{
    private const string Plans = "tests/simulation-plans";
    private const string Canaries = ".ci/canaries";

    public static TheoryData<string> NamesIn(string folder) =>
        [.. Directory.GetFiles(Path.Combine(Script.Root, folder)).Select(file => Path.GetFileNameWithoutExtension(file))];

    [Theory]
    [MemberData(nameof(NamesIn), Plans)]
    public async Task A_plan_that_once_failed_holds(string name)
    {
        var run = await SimulateAsync([], 0, "--plan", FileOf(Plans, name), "--report", ReportOf(name));

        Assert.Equal("held", (string?)run["verdict"]);
        Directory.Delete(ReportOf(name), recursive: true);
    }

    /// <summary>A canary runs a broken node. Its file is named after the check that must notice.</summary>
    [Theory]
    [MemberData(nameof(NamesIn), Canaries)]
    public async Task A_canary_is_caught(string check)
    {
        var run = await SimulateAsync([], 1, "--plan", FileOf(Canaries, check), "--report", Folder.Path);

        Assert.StartsWith($"{check}:", (string?)run["reason"], StringComparison.Ordinal);
    }

    private static string FileOf(string folder, string name) => Path.Combine(Script.Root, folder, $"{name}.json");

    /// <summary>Outside the test's folder, so that the logs of a failure stay.</summary>
    private static string ReportOf(string name) => Path.Combine(Script.Root, "artifacts/test-results/plans", name);
}
