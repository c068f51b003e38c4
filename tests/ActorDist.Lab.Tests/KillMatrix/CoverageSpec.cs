using ActorDist.Course.Experiments;
using ActorDist.Course.KillMatrix;
using ActorDist.Harness.Runs;
using ActorDist.Harness.Verdicts;
using Xunit;

namespace ActorDist.Lab.Tests.KillMatrix;

public sealed class CoverageSpec
{
    private static readonly string[] Experiments = [.. ExperimentCommand.Experiments.Select(experiment => experiment.Name)];

    [Fact]
    public void Every_experiment_has_a_mutant_that_it_must_catch() =>
        Assert.Empty(Experiments.Except(KillMatrixCommand.Mutants.SelectMany(mutant => mutant.Catchers), StringComparer.Ordinal));

    [Fact]
    public void Every_mutant_is_assigned_to_an_existing_check() => Assert.All(KillMatrixCommand.Mutants, mutant =>
    {
        Assert.NotEmpty(mutant.Catchers);
        Assert.Empty(mutant.Catchers.Except([.. Experiments, ReplicaMutant.Simulation, NodeMutant.Demo], StringComparer.Ordinal));
    });

    [Fact]
    public void Each_core_safety_rule_has_a_mutant() => Assert.Superset(
        new HashSet<string>(StringComparer.Ordinal)
        {
            "read-from-one-replica", "ack-before-majority", "no-fence", "lost-operation-ids", "last-write-wins-merge", "sloppy-owner", "skipped-hint",
        },
        NodeMutant.All.Select(mutant => mutant.Name).ToHashSet(StringComparer.Ordinal));

    [Fact]
    public void A_matrix_is_complete_only_if_every_mutant_is_caught_and_every_check_catches_one()
    {
        Assert.False(new Matrix([]).IsFull);
        Assert.True(Of(("a", "x", Verdict.Violated), ("a", "y", Verdict.Held), ("b", "y", Verdict.Violated)).IsFull);

        var blind = Of(("a", "x", Verdict.Violated), ("a", "y", Verdict.Unknown));
        Assert.False(blind.IsFull);
        Assert.Equal(["y"], blind.Blind);
        Assert.Empty(blind.Escaped);

        var escaped = Of(("a", "x", Verdict.Violated), ("b", "x", Verdict.Unknown));
        Assert.False(escaped.IsFull);
        Assert.Equal(["b"], escaped.Escaped);
        Assert.Empty(escaped.Blind);
    }

    private static Matrix Of(params (string Mutant, string Catcher, Verdict Verdict)[] meetings) =>
        new([.. meetings.Select(each =>
            new MutantTrial(each.Mutant, Worlds.Processes, each.Catcher, each.Verdict, Reason: null, Seconds: 0))]);
}
