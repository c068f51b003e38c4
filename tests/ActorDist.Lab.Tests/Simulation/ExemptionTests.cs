using ActorDist.Lab.Demo;
using ActorDist.Lab.Nemeses;
using ActorDist.Lab.Simulation.WholeNode;
using ActorDist.Lab.Soak.Workloads;
using Xunit;

namespace ActorDist.Lab.Tests.Simulation;

public sealed class ExemptionTests
{
    private const string Lost = "Akka.Remote.EndpointDisassociatedException";

    [Theory]
    [InlineData(Lost, "kill", "n2", 5, true)]
    [InlineData(Lost, "kill", "n3", 5, false)]
    [InlineData(Lost, "kill", "n2", 61, false)]
    [InlineData(Lost, "slow-disk", "n2", 5, false)]
    [InlineData(Exemption.FailedExit, "full-disk", "n1", 5, true)]
    [InlineData(Exemption.FailedExit, "full-disk", "n2", 5, false)]
    public void An_error_of_n1_about_n2_is_limited_by_fault_node_and_time(string line, string kind, string node, int ago, bool isExempt) =>
        Assert.Equal(isExempt, Exemption.For(line, "n1", ["n2"], [(kind, [node], ago)]) is not null);

    [Fact]
    public void Exemptions_name_known_faults() => Assert.Equal(
        Exemption.Downed,
        Assert.Single(Exemption.All.SelectMany(each => each.Faults)
            .Except(KnownNemeses.Catalogue.Select(each => each.Name), StringComparer.Ordinal)));

    [Theory]
    [InlineData(CheckSummary.SeedsForAll, true, false)]
    [InlineData(CheckSummary.SeedsForAll, false, true)]
    [InlineData(2, true, true)]
    public void A_long_sweep_fails_if_a_check_was_always_waived(int seeds, bool isWaived, bool holds)
    {
        var counts = new CheckCounts();
        counts.Add("shards", isWaived);
        counts.Add($"{CheckSummary.ExemptionPrefix}quarantine", isWaived: true);

        var summary = new CheckSummary([.. Enumerable.Repeat(new ClusterOutcome(1, Verdict.Held, null) { Checks = counts.All }, seeds)]);

        Assert.Equal((holds, isWaived ? seeds : 0L), (summary.Conclude().Verdict == Verdict.Held, summary.Totals["shards"].Waived));
    }
}
