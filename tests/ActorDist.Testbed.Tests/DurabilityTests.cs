using ActorDist.Testbed;
using Akka.Actor;
using Xunit;

namespace ClusterTests;

/// <summary>Runs the template's own test with the others.</summary>
[Collection("one cluster at a time")]
[FullTier]
public sealed partial class DurabilityTests
{
    [Fact]
    public Task The_template_also_passes_in_real_time() => Acknowledged_values_survive_a_partition_and_a_crash();

    [SimulatedTheory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_first_seed_joins_the_others_after_a_restart(bool isCutOff)
    {
        await using var cluster = await StartAsync(_ => Props.Empty);
        await cluster.WaitUntilUpAsync();
        if (isCutOff)
            await cluster.IsolateAsync("n1");

        await cluster.KillAsync("n1");
        await cluster.StartAsync("n1");
        await Task.Delay(TimeSpan.FromSeconds(60));
        await cluster.HealAsync();

        await cluster.WaitUntilUpAsync();
    }
}
