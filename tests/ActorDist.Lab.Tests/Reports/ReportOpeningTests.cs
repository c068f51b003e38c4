using ActorDist.Course.Experiments;
using ActorDist.Harness.Reports;
using ActorDist.Harness.Runs;
using ActorDist.Harness.Verdicts;
using Xunit;

namespace ActorDist.Lab.Tests.Reports;

public sealed class ReportOpeningTests
{
    private static IEnumerable<IExperiment> Experiments => ExperimentCommand.Experiments
        .Concat(ExperimentCommand.Experiments.OfType<ISimulatedExperiment>().Select(each => each.OnProcesses).OfType<IExperiment>());

    [Theory]
    [InlineData("Held", null, "stale reads: 3", "Why it held")]
    [InlineData("Violated", "2 writes were lost", "2 writes were lost", "Why it failed")]
    [InlineData("Unknown", "n2 did not start:\nits log", "n2 did not start:</p><details>", "Why it is unknown")]
    public void Every_report_opens_with_its_claim_what_happened_and_why(string verdict, string? reason, string happened, string why)
    {
        Assert.All(Experiments, experiment =>
        {
            var run = new RunRecord(
                experiment.Name, experiment.Claim, Worlds.Processes, 1, "", DateTimeOffset.UnixEpoch, [], [], Enum.Parse<Verdict>(verdict),
                reason, Finding.Held(("stale reads", 3)).Counts, [], [], [], [])
            {
                Explanation = experiment.Explanation,
            };

            var opening = ReportPage.Of(run, []).Split("<dl class=\"opening\">")[1].Split("<div id=\"player\">")[0];

            Assert.Matches(@"^[A-Z].{60,}\.$", experiment.Explanation);
            string[] parts = [Svg.Text(experiment.Claim), "What happened", happened, why, Svg.Text(experiment.Explanation)];
            var places = parts.Select(part => opening.IndexOf(part, StringComparison.Ordinal)).ToArray();
            Assert.DoesNotContain(-1, places);
            Assert.Equal(places.Order(), places);
        });
    }
}
