using ActorDist.Course.Experiments;
using ActorDist.Harness.Verdicts;
using Xunit;

namespace ActorDist.Lab.Tests.Experiments;

public sealed class MutantsSpec
{
    public static TheoryData<string, string> All =>
        [.. Simulations.SelectMany(experiment => experiment.Mutants.Keys.Select(mutant => (experiment.Name, mutant)))];

    private static IEnumerable<ISimulatedExperiment> Simulations => ExperimentCommand.Experiments.OfType<ISimulatedExperiment>();

    [Fact]
    public void Every_simulated_experiment_has_a_mutant() =>
        Assert.All(Simulations, experiment => Assert.NotEmpty(experiment.Mutants));

    [Theory]
    [MemberData(nameof(All))]
    public async Task Each_mutant_violates_the_claim_of_its_experiment(string experiment, string mutant)
    {
        var broken = Simulations.Single(one => string.Equals(one.Name, experiment, StringComparison.Ordinal)).Mutants[mutant];
        var (finding, _) = await Simulated.RunAsync(broken, 1);
        Assert.True(finding.Verdict == Verdict.Violated, $"{finding.Verdict}: {finding.Reason}");
    }
}
