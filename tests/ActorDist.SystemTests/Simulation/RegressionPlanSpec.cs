using Xunit;

namespace ActorDist.SystemTests.Simulation;

[FullTier]
public sealed class RegressionPlanSpec : WrittenPlanTest
{
    private const string Plans = "tests/simulation-plans";
    private const string Canaries = ".ci/canaries";

    [Theory]
    [MemberData(nameof(NamesIn), Plans)]
    public Task A_plan_that_once_failed_reaches_its_fix_and_holds(string name) => AssertHoldsAsync(Plans, name);

    [Fact]
    public async Task A_plan_that_misses_its_branch_is_unknown()
    {
        var plan = Folder["plan.json"];
        const string WithoutFaults = """
            {
              "seed": 1, "nodes": 3, "growsFromOne": false, "profile": "production", "settings": [], "workloads": ["registers"], "think": 2,
              "faults": [], "reaches": ["crash-proven"]
            }
            """;
        await File.WriteAllTextAsync(plan, WithoutFaults, TestContext.Current.CancellationToken);

        var run = await SimulateAsync([], 3, "--plan", plan, "--report", Folder["report"]);

        Assert.StartsWith("reaches: the run never reached crash-proven", (string?)run["reason"], StringComparison.Ordinal);
    }

    /// <summary>A canary runs a broken node. Its file is named after the check that must notice.</summary>
    [Theory]
    [MemberData(nameof(NamesIn), Canaries)]
    public async Task A_canary_is_caught(string check)
    {
        var run = await SimulateAsync([], 1, "--plan", FileOf(Canaries, check), "--report", Folder.Path);

        Assert.StartsWith($"{check}:", (string?)run["reason"], StringComparison.Ordinal);
    }
}
