using ActorDist.Course.Experiments;
using ActorDist.Harness.Links;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Runs;
using ActorDist.Harness.Verdicts;
using Xunit;

namespace ActorDist.SystemTests.Stage;

/// <summary>
/// Runs the full experiments behind the tour's steps. The experiments of one test case share a cluster, because starting nodes is most of
/// their cost.
/// </summary>
[FullTier]
public sealed class TalkExperimentsSpec
{
    [Theory]
    [InlineData("reorder cart fallacies vector-clocks")]
    [InlineData("cap session-guarantees serializable-read bridge")]
    [InlineData("remove-two partition-of-a-set")]
    [InlineData("real-servers")]
    public async Task Each_tour_experiment_confirms_its_claim(string names)
    {
        var cancellation = TestContext.Current.CancellationToken;
        var known = ExperimentCommand.Experiments.OfType<IClusterExperiment>().ToDictionary(each => each.Name, StringComparer.Ordinal);
        var experiments = names.Split(' ').Select(name => known[name]).ToList();
        await using var nodes = new RealCluster(
            experiments[0].Cluster with { Settings = [.. experiments.SelectMany(each => each.Cluster.Settings).Distinct(StringComparer.Ordinal)] });

        foreach (var (seed, experiment) in experiments.Index())
        {
            await nodes.ResetAsync(cancellation);
            var cluster = new ExperimentCluster(
                nodes.Home, new FaultSwitchLinks(() => nodes.Home.Nodes), new RunRecorder(new DemoTimeline(silent: true)), seed);
            var finding = (await experiment.RunAsync(cluster, cancellation)).Given(await cluster.CoverageAsync(cancellation));
            Assert.True(finding.Verdict == Verdict.Held, $"{experiment.Name} is {finding.Verdict}: {finding.Reason}");
        }
    }
}
