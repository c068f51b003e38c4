using Xunit;

namespace ActorDist.SystemTests.Simulation;

/// <summary>The written plans that guard no single branch of the node. They reach states and checks that few seeds draw.</summary>
[FullTier]
public sealed class ScenarioSpec : WrittenPlanTest
{
    private const string Scenarios = "tests/simulation-plans/scenarios";

    [Theory]
    [MemberData(nameof(NamesIn), Scenarios)]
    public Task A_scenario_holds(string name) => AssertHoldsAsync(Scenarios, name);
}
