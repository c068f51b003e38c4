using ActorDist.Corpora;
using ActorDist.NodeVerification.Simulation.WholeNode;
using Xunit;

namespace ActorDist.Lab.Tests.Simulation;

public sealed class SeededBugTests
{
    private static readonly string Tests = Path.Combine(CorpusFolder.RepositoryRoot(), "tests");
    private static readonly SeededBug[] Bugs =
        [.. SeededBug.Parse(File.ReadAllText(Path.Combine(Tests, "seeded-bugs.txt")).ReplaceLineEndings("\n"))];

    [Fact]
    public void Each_bug_names_a_check_or_a_plan() => Assert.All(Bugs, bug => Assert.NotEmpty(bug.Checks.Concat(bug.Plans)));

    [Fact]
    public void Each_plan_that_a_bug_names_exists() =>
        Assert.Empty(Bugs.SelectMany(bug => bug.Plans).Except(RegressionPlans.ByName.Keys, StringComparer.Ordinal));

    [Fact]
    public void Each_regression_plan_names_a_branch_and_has_a_bug_that_switches_its_fix_off()
    {
        var files = Directory.GetFiles(Path.Combine(Tests, "simulation-plans"));

        Assert.NotEmpty(files);
        Assert.All(files, file =>
        {
            Assert.NotEmpty(ClusterPlan.Read(file).Reaches);
            Assert.Contains(Bugs, bug => bug.Plans.Contains(Path.GetFileNameWithoutExtension(file), StringComparer.Ordinal));
        });
    }
}
